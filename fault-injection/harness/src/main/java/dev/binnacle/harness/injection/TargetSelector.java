package dev.binnacle.harness.injection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Selects members by an expression: {@code minority}, {@code majority}, {@code all}, or a list of {@code leader},
 * {@code follower}, {@code one} and names, such as {@code n1,n3} or {@code leader,follower}.
 */
public record TargetSelector(String expression) {
    public static final List<String> KEYWORDS = List.of("leader", "follower", "one", "minority", "majority", "all");

    private static final String SINGLE = "(leader|follower|one|n[1-9][0-9]*)";

    public TargetSelector {
        if (!KEYWORDS.contains(expression) && !expression.matches(SINGLE + "(," + SINGLE + ")*")) {
            throw new IllegalArgumentException("unknown target '" + expression + "'; expected "
                    + String.join(", ", KEYWORDS) + ", names such as n1, or a list such as leader,n1");
        }
    }

    /** Whether it selects the same members each time. */
    public boolean isFixed() {
        return expression.matches("all|[n0-9,]+");
    }

    /** Returns at least one member. Any member replaces an unknown leader or a member that no longer exists. */
    public List<String> select(FaultContext<?> context) {
        List<String> members = new ArrayList<>(context.cluster().members());
        Collections.shuffle(members, context.random());
        return select(members, context.leader().get().orElse(""));
    }

    /** @param members in the order of selection where the expression leaves a choice */
    public List<String> select(List<String> members, String leader) {
        return switch (expression) {
            case "minority" -> members.subList(0, Math.max(1, (members.size() - 1) / 2));
            case "majority" -> members.subList(0, members.size() / 2 + 1);
            case "all" -> members;
            default -> selectEach(new ArrayList<>(members), leader);
        };
    }

    /** Selects a different member for each keyword, in their order. */
    private List<String> selectEach(List<String> remaining, String leader) {
        List<String> chosen = new ArrayList<>();
        for (String keyword : expression.split(",", -1)) {
            Predicate<String> isMatch = switch (keyword) {
                case "leader" -> leader::equals;
                case "follower" -> member -> !leader.equals(member);
                case "one" -> member -> true;
                default -> keyword::equals;
            };
            if (!remaining.isEmpty()) {
                String member = remaining.stream().filter(isMatch).findFirst().orElse(remaining.get(0));
                remaining.remove(member);
                chosen.add(member);
            }
        }
        return chosen;
    }
}
