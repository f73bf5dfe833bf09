package dev.binnacle.backup.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.location.RecordingTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckedReadTest {
    private static final byte[] INTACT = Envelope.sealNote("file", ByteBuffer.allocate(0));

    /** @param answers for each read, + for the file, - for no file, or the number of its bytes that arrive */
    private static byte[] read(String answers) throws IOException {
        Iterator<String> next = List.of(answers.split(" ", -1)).iterator();
        RecordingTarget target = new RecordingTarget();
        target.onRequest(request -> {
            if (request.startsWith("get")) {
                String answer = next.next();
                if (answer.equals("-")) {
                    throw new NoSuchFileException("file");
                }
                target.put("file", answer.equals("+") ? INTACT : Arrays.copyOf(INTACT, Integer.parseInt(answer)));
            }
        });
        return CheckedRead.of(target, "file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+", "- +", "9 +", "9 8 +", "0 - 0 +"})
    void a_wrong_answer_that_is_not_repeated_does_not_count(String answers) throws IOException {
        assertThat(read(answers)).isEqualTo(INTACT);
    }

    @Test
    void the_same_wrong_answer_twice_is_damage() {
        assertThatThrownBy(() -> read("8 9 9")).isExactlyInstanceOf(DamagedBackupException.class);
        assertThatThrownBy(() -> read("- -")).isExactlyInstanceOf(MissingFileException.class);
    }

    @Test
    void answers_that_keep_changing_are_no_damage() {
        assertThatThrownBy(() -> read("6 7 8 9"))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot read file");
    }
}
