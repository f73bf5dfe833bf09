package dev.binnacle.backup.location;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The requests that a target in S3 sends, and how it explains refusals. */
@Isolated
class S3TargetTest {
    private final SdkEnvironment environment = new SdkEnvironment();
    private final FakeS3 server;
    private final BackupTarget target;

    S3TargetTest() throws IOException {
        System.setProperty("aws.maxAttempts", "1"); // the retries of the SDK would sleep
        server = new FakeS3(null);
        target = BackupUrl.parse("s3://bucket/a").open(server.variables());
    }

    @AfterEach
    void stop() {
        target.close();
        server.close();
        environment.close();
    }

    private static List<String> names(int count) {
        return IntStream.range(10_000, 10_000 + count)
                .mapToObj(Integer::toString)
                .toList();
    }

    private List<String> methods() {
        return server.requests().stream()
                .map(request -> request.split(" ", 2)[0])
                .toList();
    }

    @Test
    void a_bucket_is_billed_and_gets_no_request_until_it_is_used() {
        assertThat(target.url()).isEqualTo("s3://bucket/a");
        assertThat(target.isBilled()).isTrue();
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void a_write_has_the_md5_of_its_bytes() throws IOException {
        target.put("file", "abc".getBytes(UTF_8));

        assertThat(server.lastHeader("Content-MD5")).isEqualTo("kAFQmDzST7DWlj99KOF/cg==");
    }

    @Test
    void a_refusal_is_reported_with_its_code_and_the_remedy() {
        Map<String, String> remedies = Map.ofEntries(
                Map.entry("NoSuchBucket", "; create the bucket bucket"),
                Map.entry(
                        "AccessDenied",
                        "; allow s3:PutObject for these credentials; if the policy of the bucket requires"
                                + " server-side encryption, set --backup-sse and --backup-sse-kms-key-id to what it"
                                + " requires"),
                Map.entry("InvalidAccessKeyId", "; check the credentials"),
                Map.entry("SignatureDoesNotMatch", "; check the credentials"),
                Map.entry("ExpiredToken", "; check the credentials"),
                Map.entry("InvalidToken", "; check the credentials"),
                Map.entry("RequestTimeTooSkewed", "; set the clock of this machine"),
                Map.entry("PermanentRedirect", "; set AWS_REGION to that of the bucket"),
                Map.entry("AuthorizationHeaderMalformed", "; set AWS_REGION to that of the bucket"),
                Map.entry("InvalidObjectState", "; bring the files back from the archive storage class"),
                Map.entry("SecondLevelDomainForbidden", "; run 'aws configure set s3.addressing_style virtual'"),
                Map.entry("PathStyleDomainForbidden", "; run 'aws configure set s3.addressing_style virtual'"),
                Map.entry("Other", ""));

        remedies.forEach((code, remedy) -> {
            server.answerAll("PUT", 400, "<Error><Code>" + code + "</Code><Message>a token</Message></Error>");
            assertThatIOException()
                    .isThrownBy(() -> target.put("file", new byte[1]))
                    .withMessage("S3 answers PutObject with " + code + " (HTTP 400)" + remedy);
        });
    }

    @Test
    void a_refusal_without_a_code_is_reported_with_its_status() {
        server.answerAll("GET", 409, "");

        assertThatIOException()
                .isThrownBy(() -> target.get("file"))
                .withMessage("S3 answers GetObject with an error (HTTP 409)");
    }

    @Test
    void a_listing_goes_through_all_pages_and_has_no_folders() throws IOException {
        List<String> names = names(BackupTarget.PAGE_SIZE + 5);
        names.forEach(name -> server.add("a/" + name));

        assertThat(target.firstNames("", names.get(1), Integer.MAX_VALUE)).isEqualTo(names.subList(2, names.size()));
        assertThat(target.firstNames("", names.get(10), Integer.MAX_VALUE)).hasSize(names.size() - 11);
        assertThat(methods()).hasSize(3);
    }

    @Test
    void a_listing_has_only_later_files_also_if_the_server_returns_others() throws IOException {
        server.answerAll(
                "GET",
                200,
                Stream.of("1", "2", "3/", "4")
                        .map(name -> "<Contents><Key>a/" + name + "</Key></Contents>")
                        .collect(Collectors.joining(
                                "", "<ListBucketResult><IsTruncated>false</IsTruncated>", "</ListBucketResult>")));

        assertThat(target.firstNames("", "2", 9)).containsExactly("4");
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1000, 1", "1001, 2"})
    void files_are_deleted_with_one_request_for_each_page(int fileCount, int requestCount) throws IOException {
        names(fileCount).forEach(name -> server.add("a/" + name));

        target.delete(names(fileCount));

        assertThat(methods()).isEqualTo(Collections.nCopies(requestCount, "POST"));
        assertThat(target.firstNames("", "", 1)).isEmpty();
    }

    @Test
    void a_server_without_batches_is_asked_for_them_until_a_single_deletion_has_worked() throws IOException {
        server.refuseBatchDeletes();
        server.answerAll("DELETE", 403, "<Error><Code>AccessDenied</Code></Error>");
        assertThatIOException()
                .isThrownBy(() -> target.delete(names(1)))
                .withMessageEndingWith("allow s3:DeleteObject for these credentials");

        server.answerAll("DELETE", 204, "");
        target.delete(names(1));
        target.delete(names(1));

        assertThat(methods()).containsExactly("POST", "DELETE", "POST", "DELETE", "DELETE");
    }

    @Test
    void a_batch_fails_for_a_key_that_stays_and_for_an_unexpected_status() {
        server.answerAll(
                "POST",
                200,
                "<DeleteResult><Error><Key>a/1</Key><Code>NoSuchKey</Code></Error>"
                        + "<Error><Key>a/2</Key><Code>AccessDenied</Code></Error></DeleteResult>");
        assertThatIOException()
                .isThrownBy(() -> target.delete(List.of("1", "2")))
                .withMessage("S3 does not delete a/2: AccessDenied; allow s3:DeleteObject for these credentials");

        server.answerAll("POST", 409, "<Error><Code>Busy</Code></Error>");
        assertThatIOException()
                .isThrownBy(() -> target.delete(List.of("1")))
                .withMessage("S3 answers DeleteObject with Busy (HTTP 409)");
    }

    @ParameterizedTest
    @CsvSource({"'', '', ,", "aes256, '', AES256,", "'', alias/a, aws:kms, alias/a", "aws:kms:dsse, 1, aws:kms:dsse, 1"
    })
    void a_write_asks_for_the_chosen_encryption(String algorithm, String key, String header, String keyHeader)
            throws IOException {
        BackupUrl url = BackupUrl.parse("s3://bucket/a").with(ServerSideEncryption.parse(algorithm, key));
        try (BackupTarget encrypting = url.open(server.variables())) {
            encrypting.put("file", new byte[1]);
        }

        assertThat(server.lastHeader("x-amz-server-side-encryption")).isEqualTo(header);
        assertThat(server.lastHeader("x-amz-server-side-encryption-aws-kms-key-id"))
                .isEqualTo(keyHeader);
    }

    @Test
    void a_download_that_ends_early_is_a_failure_that_may_pass() throws IOException {
        target.put("file", new byte[100]);
        server.spoil(request -> S3Fault.CUT_BODY);

        assertThatThrownBy(() -> target.get("file"))
                .isInstanceOfSatisfying(
                        TransientTargetException.class,
                        e -> assertThat(e.isLikelyPermanent()).isFalse());
    }

    @Test
    void a_server_that_has_never_answered_is_likely_the_wrong_one() {
        server.spoil(request -> S3Fault.NO_RESPONSE);

        assertThatThrownBy(() -> target.get("file"))
                .isInstanceOfSatisfying(
                        TransientTargetException.class,
                        e -> assertThat(e.isLikelyPermanent()).isTrue());
    }

    @ParameterizedTest
    @CsvSource({
        "500, X, true",
        "504, X, true",
        "408, X, true",
        "429, X, true",
        "400, RequestTimeout, true",
        "501, X, false",
        "403, X, false",
        "404, NoSuchBucket, false"
    })
    void only_some_refusals_may_pass(int status, String code, boolean mayPass) {
        server.answerAll("GET", status, "<Error><Code>" + code + "</Code></Error>");

        assertThatIOException()
                .isThrownBy(() -> target.get("file"))
                .matches(e -> (e instanceof TransientTargetException) == mayPass);
    }

    @ParameterizedTest
    @CsvSource({
        "'', incomplete page",
        "<IsTruncated>false</IsTruncated><KeyCount>1</KeyCount>, incomplete page",
        "<IsTruncated>true</IsTruncated>, without a token",
        "<IsTruncated>true</IsTruncated><NextContinuationToken>t</NextContinuationToken>, does not end",
        "<IsTruncated>false</IsTruncated><Contents><Key>b/1</Key></Contents>, outside the prefix a/"
    })
    void a_listing_that_cannot_be_complete_is_refused(String page, String reason) {
        server.answerAll("GET", 200, "<ListBucketResult>" + page + "</ListBucketResult>");

        assertThatIOException().isThrownBy(() -> target.firstNames("", "", 1)).withMessageContaining(reason);
    }

    @Test
    void a_later_page_out_of_order_fails_the_listing_and_the_next_one_is_sorted() throws IOException {
        List<String> names = names(BackupTarget.PAGE_SIZE + 1);
        names.forEach(name -> server.add("a/" + name));
        server.listIn(Comparator.comparing(name -> name.replace(names.get(0), "last")), BackupTarget.PAGE_SIZE);

        assertThatIOException()
                .isThrownBy(() -> target.firstNames("", "", Integer.MAX_VALUE))
                .withMessageContaining("not sorted");

        assertThat(target.firstNames("", "", Integer.MAX_VALUE)).isEqualTo(names);
    }

    @Test
    void an_unsorted_listing_is_complete_beyond_the_names_that_are_sorted_at_once() throws IOException {
        List<String> names = names((1 << 15) + 1);
        ListObjectsV2Response page = ListObjectsV2Response.builder()
                .isTruncated(false)
                .contents(names.stream()
                        .sorted(Comparator.reverseOrder())
                        .map(name -> S3Object.builder().key(name).build())
                        .toList())
                .build();
        List<String> visited = new ArrayList<>();

        new S3Listing("", request -> page).list("", "", visited::add);

        assertThat(visited).isEqualTo(names);
    }
}
