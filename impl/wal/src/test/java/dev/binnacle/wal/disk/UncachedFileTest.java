package dev.binnacle.wal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.binnacle.wal.format.WalStorage.StorageFile;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("other tests would allocate direct memory")
class UncachedFileTest {
    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    @Test
    void closing_frees_the_direct_memory_without_a_garbage_collection(@TempDir Path temp) throws IOException {
        Optional<StorageFile> file = UncachedFile.open(Files.createFile(temp.resolve("f")));
        assumeTrue(file.isPresent(), "the file system has O_DIRECT");
        try {
            long whileOpenBytes = directBytes();

            file.get().close();

            assertThat(directBytes()).isLessThanOrEqualTo(whileOpenBytes - (64 << 10));
        } finally {
            Reference.reachabilityFence(file);
        }
    }
}
