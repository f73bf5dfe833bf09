package dev.binnacle.backup.format;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Carries an {@link IOException} from the thread that reads or writes files to the thread that needs the result. */
public final class IoFutures {
    private IoFutures() {}

    /** Work on files. */
    public interface Task<T> {
        T run() throws IOException;
    }

    public static <T> CompletableFuture<T> start(Task<T> task, Executor executor) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return task.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                executor);
    }

    /** Throws what the task has thrown. */
    public static <T> T await(CompletableFuture<T> result) throws IOException {
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
