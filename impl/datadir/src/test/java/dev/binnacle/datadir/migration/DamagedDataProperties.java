package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.file.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Random damage to the files of etcd never leaves a half-written data dir, and is reported in one line. */
class DamagedDataProperties {
    private static final int CHANGES_MAX = 4;

    @Property(tries = 12, shrinking = ShrinkingMode.OFF)
    void damaged_data_is_either_taken_over_or_left_as_it_is(@ForAll long seed) throws Exception {
        Path directory = Files.createTempDirectory("damaged");
        try {
            EtcdDataDir etcd = EtcdDataDir.unpack("etcd-3.5", directory);
            Random random = new Random(seed);
            damage(List.of(etcd.database(), etcd.wal(), etcd.snapshot()).get(random.nextInt(3)), random);
            Map<String, Integer> before = etcd.files();
            try {
                etcd.start().close();
                Map<String, Integer> after = etcd.files();
                before.forEach((path, hash) ->
                        assertThat(after).containsEntry(path.replace("/snap/", "/snap-before-move/"), hash));
            } catch (StartException e) {
                assertThat(e.getMessage()).startsWith("cannot take over").doesNotContain("\n");
                assertThat(etcd.files()).isEqualTo(before);
            }
        } finally {
            DirectoryTree.delete(directory);
        }
    }

    /** Changes bytes, or cuts off the end. */
    private static void damage(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        if (random.nextInt(4) == 0) {
            bytes = java.util.Arrays.copyOf(bytes, random.nextInt(bytes.length));
        } else {
            for (int change = random.nextInt(CHANGES_MAX); change >= 0; change--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
        }
        Files.write(file, bytes);
    }
}
