package dev.binnacle.faults.injection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.injection.FileDamage.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FileDamageTest {
    private static final int WRITTEN_BYTES = 20_000;
    private static final String NEWEST_SEGMENT = "member/wal/19700101-000002W.cq4";
    private static final Map<FileKind, List<String>> FILES = Map.of(
            FileKind.LOG, List.of("member/wal/19700101-000001W.cq4.sealed", NEWEST_SEGMENT),
            FileKind.DATABASE, List.of("member/kv/one", "member/kv/1/two"),
            FileKind.METADATA, List.of("member/wal/identity", "member/other"));

    @TempDir
    private Path data;

    /** A preallocated file, of which only the first part is written. */
    private static byte[] content() {
        byte[] bytes = new byte[64_000];
        Arrays.fill(bytes, 0, WRITTEN_BYTES, (byte) 5);
        return bytes;
    }

    private static List<String> allFiles() {
        return FILES.values().stream().flatMap(List::stream).toList();
    }

    private FileDamage freshFiles(Random random) throws IOException {
        for (String name : allFiles()) {
            Files.createDirectories(data.resolve(name).getParent());
            Files.write(data.resolve(name), content());
        }
        return new FileDamage(data, random);
    }

    private Set<String> changedFiles() throws IOException {
        Set<String> changed = new TreeSet<>();
        for (String name : allFiles()) {
            if (!Files.exists(data.resolve(name))
                    || !Arrays.equals(Files.readAllBytes(data.resolve(name)), content())) {
                changed.add(name);
            }
        }
        return changed;
    }

    @Test
    void one_bit_among_the_last_written_bytes_of_the_log_flips() throws IOException {
        freshFiles(new Random(1)).flipRecentBitOfLog();

        byte[] after = Files.readAllBytes(data.resolve(NEWEST_SEGMENT));
        int at = Arrays.mismatch(content(), after);
        assertThat(at).isBetween(WRITTEN_BYTES - 4096, WRITTEN_BYTES - 1);
        assertThat(Integer.bitCount(0xFF & (content()[at] ^ after[at]))).isOne();
        assertThat(changedFiles()).containsExactly(NEWEST_SEGMENT);
    }

    @ParameterizedTest
    @EnumSource
    void flips_and_truncations_reach_every_file_of_their_kind_and_no_other(FileKind kind) throws IOException {
        Random random = new Random(1);
        Set<String> flipped = new TreeSet<>();
        Set<String> truncated = new TreeSet<>();
        for (int i = 0; i < 10; i++) {
            freshFiles(random).flipBit(kind);
            flipped.addAll(changedFiles());
            freshFiles(random).truncate(kind);
            truncated.addAll(changedFiles());
            assertThat(Files.size(data.resolve(changedFiles().iterator().next())))
                    .isLessThan(WRITTEN_BYTES);
        }

        assertThat(flipped).containsExactlyInAnyOrderElementsOf(FILES.get(kind)).isEqualTo(truncated);
    }

    @Test
    void wiping_the_log_leaves_the_database() throws IOException {
        freshFiles(new Random(1)).wipe(FileDamage.Part.LOG);

        assertThat(changedFiles()).hasSize(3).allMatch(name -> name.startsWith("member/wal/"));
    }
}
