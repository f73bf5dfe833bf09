package dev.binnacle.harness;

import java.util.List;

/** Lets a test that runs as root see what other users get. */
public final class WithoutRoot {
    private WithoutRoot() {}

    public static Nodes commands(int count, Call<Node, List<String>> command) {
        return Nodes.ofCommand(count, command, false);
    }
}
