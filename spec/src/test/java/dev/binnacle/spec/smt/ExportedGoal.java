package dev.binnacle.spec.smt;

import com.microsoft.z3.Context;
import com.microsoft.z3.Native;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a solver says about one goal when it gets nothing but the exported files. */
public record ExportedGoal(String name, boolean holds) {
    public static List<ExportedGoal> solveAll(Path directory) throws IOException {
        List<ExportedGoal> goals = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                try (Context context = new Context()) {
                    List<String> lines = Native.evalSmtlib2String(context.nCtx(), Files.readString(file))
                            .lines()
                            .toList();
                    for (int line = 0; line < lines.size(); line += 2) {
                        goals.add(new ExportedGoal(
                                lines.get(line), lines.get(line + 1).equals("unsat")));
                    }
                }
            }
        }
        return goals;
    }
}
