package dev.binnacle.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.binnacle.backup.BackupJobs.Job;
import dev.binnacle.backup.SpoiledBucket.SentRequest;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.location.FakeS3;
import dev.binnacle.backup.location.Retries;
import dev.binnacle.backup.location.S3Fault;
import dev.binnacle.backup.location.SdkEnvironment;
import dev.binnacle.backup.location.TransientTargetException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No wrong answer of S3 loses a restorable point, or changes the result of a command. */
@Isolated
@Tag("full")
class SpoiledRequestTest {
    /** Repeats a request as a command does, but without pauses. */
    private static final Retries THREE_ATTEMPTS = new Retries() {
        @Override
        public <T> T run(Attempt<T> attempt) throws IOException {
            for (int count = 1; ; count++) {
                try {
                    return attempt.run();
                } catch (TransientTargetException e) {
                    if (count == 3) {
                        throw e;
                    }
                }
            }
        }
    };

    private final SdkEnvironment environment = new SdkEnvironment();
    private final FakeS3 server;

    SpoiledRequestTest() throws IOException {
        System.setProperty("aws.maxAttempts", "1"); // the retries of the SDK would sleep, and hide the faults
        server = new FakeS3(null);
    }

    @AfterEach
    void stop() {
        server.close();
        environment.close();
    }

    private BackupTarget connect(Job job) {
        boolean isCommand = job == Job.VERIFY || job == Job.RESTORE;
        return BackupUrl.parse("s3://bucket").open(server.variables(), isCommand ? THREE_ATTEMPTS : Retries.NONE);
    }

    private List<SentRequest> runUnspoiled(BackupJobs jobs, Job job) throws IOException {
        try (BackupTarget client = connect(job)) {
            SpoiledBucket bucket = new SpoiledBucket(server, client, null, S3Fault.NONE);
            jobs.run(job, bucket);
            assertThat(bucket.sent().stream().anyMatch(request -> request.text().matches("PUT.*/merged/.*")))
                    .isEqualTo(job == Job.MERGING);
            return bucket.sent();
        }
    }

    private void spoilEach(BackupJobs jobs, Job job, List<SentRequest> requests) {
        assertThat(requests).isNotEmpty();
        int caseCount = 0;
        for (SentRequest request : requests) {
            // A client remembers an unsorted page, so that fault comes last.
            try (BackupTarget client = connect(job)) {
                for (S3Fault fault : S3Fault.values()) {
                    if (fault.canSpoil(request.text())) {
                        SpoiledBucket bucket = new SpoiledBucket(server, client, request, fault);
                        assertThatCode(() -> jobs.run(job, bucket))
                                .as("%s for %s", fault, request)
                                .doesNotThrowAnyException();
                        assertThat(bucket.sent()).contains(request);
                        caseCount++;
                    }
                }
            }
        }
        System.out.println(job + ": " + requests.size() + " requests, " + caseCount + " cases");
    }

    @ParameterizedTest
    @EnumSource
    void each_request_can_be_spoiled_in_each_way(Job job) throws IOException {
        BackupJobs jobs = new BackupJobs(0);

        spoilEach(jobs, job, runUnspoiled(jobs, job));
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SHIPPING")
    void each_listing_and_deletion_of_more_than_1000_files_can_be_spoiled_in_each_way(Job job) throws IOException {
        BackupJobs jobs = new BackupJobs(BackupTarget.PAGE_SIZE + 10);

        spoilEach(
                jobs,
                job,
                runUnspoiled(jobs, job).stream()
                        .filter(request -> request.text().matches("POST.*|LIST [-0-9a-f]+/(changes/)?"))
                        .toList());
    }

    @Test
    void the_second_page_of_a_listing_can_be_spoiled_in_each_way() throws IOException {
        BackupJobs jobs = new BackupJobs(BackupTarget.PAGE_SIZE + 10);

        for (Job job : List.of(Job.RETENTION, Job.RESTORE)) {
            spoilEach(
                    jobs,
                    job,
                    runUnspoiled(jobs, job).stream()
                            .filter(request -> request.position() > 0)
                            .limit(2)
                            .toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_server_that_never_sorts_works(Job job) throws IOException {
        BackupJobs jobs = new BackupJobs(0);

        server.listIn(Comparator.reverseOrder(), 7);
        assertThat(runUnspoiled(jobs, job)).isNotEmpty();

        server.listIn(
                Comparator.comparing(name -> new StringBuilder(name).reverse().toString()), BackupTarget.PAGE_SIZE);
        server.actAsDirectoryBucket();
        assertThat(runUnspoiled(jobs, job)).isNotEmpty();
    }
}
