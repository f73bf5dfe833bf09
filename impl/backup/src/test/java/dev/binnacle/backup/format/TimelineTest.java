package dev.binnacle.backup.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineTest {
    private final RecordingTarget target = new RecordingTarget();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_description_is_read_as_it_was_written(boolean isOfEtcd) throws IOException {
        Timeline timeline = new Timeline("000012-0000000a", 7, isOfEtcd, 8, 9);

        timeline.write(target);

        assertThat(Timeline.read(target, timeline.name())).isEqualTo(timeline);
        assertThat(target.namesWith("")).containsExactly("timelines/000012-0000000a");
        assertThat(timeline.number()).isEqualTo(12);
        assertThat(timeline.isDescribed()).isTrue();
    }

    @Test
    void a_file_of_another_size_describes_no_timeline() throws IOException {
        target.put("timelines/a", Envelope.sealNote("timelines/a", ByteBuffer.allocate(24)));

        assertThatIOException()
                .isThrownBy(() -> Timeline.read(target, "a"))
                .withMessage("timelines/a describes no timeline");
    }

    @Test
    void a_new_name_has_the_number_after_the_last_and_a_random_part() {
        assertThat(Timeline.nameAfter(List.of(), () -> 0xabL << 32)).isEqualTo("000001-000000ab");
        assertThat(Timeline.nameAfter(List.of("000002-0000000a", "000009-0000000a"), () -> -1L))
                .isEqualTo("000010-ffffffff");
    }

    @Test
    void files_and_folders_with_other_names_are_no_timelines() throws IOException {
        for (String name : List.of("timelines/000001-0000000a", "timelines/x", "000002-0000000a/a", "0ther/a")) {
            target.put(name, new byte[0]);
        }

        assertThat(Timeline.describedNames(target)).containsExactly("000001-0000000a");
        assertThat(Timeline.folderNames(target)).containsExactly("000002-0000000a");
    }
}
