package dev.binnacle.system.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests and campaigns mostly run without the optimizing compiler, so they cannot show its mistakes. */
class CompiledCopyTest {
    @Test
    void with_the_options_of_a_member_optimized_code_copies_every_byte() throws IOException, InterruptedException {
        Process copies = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@../../.mvn/member.args",
                        "-Xbatch",
                        "-cp",
                        "target/test-classes",
                        Copies.class.getName())
                .redirectErrorStream(true)
                .start();

        String output = copies.inputReader().readAllAsString();

        assertThat(copies.waitFor()).as(output).isZero();
    }

    /** Copies a part of a new clone. With compact object headers, that meets JDK-8380060. */
    static final class Copies {
        private static final byte[] KEY = "/registry/pods/default/a".getBytes(UTF_8);

        private record Holder(byte[] bytes) {}

        private Copies() {}

        public static void main(String[] arguments) {
            for (int count = 0; count < 1_000_000; count++) {
                if (prefix()[0] != KEY[0]) {
                    throw new AssertionError("copy " + count + " has lost its first byte");
                }
            }
        }

        private static byte[] prefix() {
            byte[] from = new Holder(KEY.clone()).bytes();
            byte[] to = new byte[23];
            System.arraycopy(from, 0, to, 0, to.length);
            return to;
        }
    }
}
