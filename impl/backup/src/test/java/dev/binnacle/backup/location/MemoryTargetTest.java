package dev.binnacle.backup.location;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryTargetTest {
    private final MemoryTarget target = new MemoryTarget(() -> 5);

    @Test
    void it_stands_for_a_bucket_with_a_clock() {
        assertThat(target.url()).isEqualTo("memory:backup");
        assertThat(target.isBilled()).isTrue();
        assertThat(target.put("a", new byte[0])).isEqualTo(5);
    }

    @Test
    void at_most_a_page_of_top_folders_is_returned_and_no_file_hides_one() {
        target.put("1", new byte[0]);
        for (int number = 1_000; number <= 1_000 + BackupTarget.PAGE_SIZE; number++) {
            target.put(number + "/a", new byte[0]);
        }

        assertThat(target.topFolders("")).hasSize(BackupTarget.PAGE_SIZE).startsWith("1000", "1001");
    }
}
