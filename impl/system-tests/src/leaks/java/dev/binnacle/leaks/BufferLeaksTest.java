package dev.binnacle.leaks;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import org.junit.jupiter.api.Test;

class BufferLeaksTest {
    @Test
    void a_planted_leak_is_reported_with_its_origin() throws InterruptedException {
        var _ = ByteBufAllocator.DEFAULT.directBuffer(1).writeByte(1).readableBytes();

        assertThat(BufferLeaks.find()).singleElement().asString().contains("a_planted_leak");
    }
}
