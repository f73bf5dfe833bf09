package dev.binnacle.spec.logic;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Which sets of voters are the quorums of a fixed relation: {@code (size quorumOf (< voters (* 2 members)))}. The
 * interpreter, the proof of the code and the simulation all take that from here.
 *
 * @param condition on the number of {@code voters} and the number of {@code members} that the set has; it consists of
 *     numbers, {@code and}, {@code or}, comparisons of two values, {@code +}, and {@code *} with a number first
 */
public record QuorumSize(String relation, SExpression condition) {
    /** Scripts have at most so many voters. */
    public static final int VOTER_COUNT_MAX = 9;

    static QuorumSize parse(SExpression declaration) {
        var size = new QuorumSize(
                declaration.rest().get(0).word(), declaration.rest().get(1));
        for (int voters = 1; voters <= VOTER_COUNT_MAX; voters++) {
            for (int members = Math.min(size.smallestAmong(voters), voters); members <= voters; members++) {
                if (!size.admits(members, voters)) {
                    throw declaration.error(members + " of " + voters + " voters are no quorum. All voters must be one,"
                            + " and so must each set that contains a quorum");
                }
            }
        }
        return size;
    }

    public boolean admits(int memberCount, int voterCount) {
        return holds(condition, memberCount, voterCount);
    }

    /** The number of members of the smallest quorums; more than there are voters if there is no quorum. */
    public int smallestAmong(int voterCount) {
        return IntStream.rangeClosed(0, voterCount)
                .filter(memberCount -> admits(memberCount, voterCount))
                .findFirst()
                .orElse(voterCount + 1);
    }

    private static boolean holds(SExpression formula, int members, int voters) {
        return switch (formula.head()) {
            case "and" -> formula.rest().stream().allMatch(part -> holds(part, members, voters));
            case "or" -> formula.rest().stream().anyMatch(part -> holds(part, members, voters));
            case "=" -> operand(formula, 0, members, voters) == operand(formula, 1, members, voters);
            case "<" -> operand(formula, 0, members, voters) < operand(formula, 1, members, voters);
            case "<=" -> operand(formula, 0, members, voters) <= operand(formula, 1, members, voters);
            default -> throw formula.error("a size has only and, or, =, < and <=, and not " + formula);
        };
    }

    private static int operand(SExpression operation, int position, int members, int voters) {
        List<SExpression> operands = operation.rest();
        if (operands.size() != 2) {
            throw operation.error("expected two values in " + operation);
        }
        SExpression term = operands.get(position);
        if (term.startsWith("+") || term.startsWith("*")) {
            int left = operand(term, 0, members, voters);
            int right = operand(term, 1, members, voters);
            if (term.startsWith("*") && !isNumber(term.rest().get(0))) {
                throw term.error("the first factor must be a number, in " + term);
            }
            return term.startsWith("+") ? left + right : left * right;
        } else if (isNumber(term)) {
            return Integer.parseInt(term.word());
        }
        return switch (term.toString()) {
            case "members" -> members;
            case "voters" -> voters;
            default -> throw term.error("a size has only numbers, members, voters, + and *, and not " + term);
        };
    }

    private static boolean isNumber(SExpression term) {
        return term instanceof SExpression.Word word
                && Character.isDigit(word.text().charAt(0));
    }
}
