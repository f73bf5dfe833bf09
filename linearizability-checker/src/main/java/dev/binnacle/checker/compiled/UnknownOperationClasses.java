package dev.binnacle.checker.compiled;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations of unknown outcome, grouped into classes of equal actions, and the counters of how many of each class
 * a configuration has used.
 *
 * <p>A class gets a counter at its first call and releases it when no remaining operation can observe its effect
 * ({@code expiresAt}). Its unused operations then count as unobserved writes, which serve only to leave the current
 * state.
 *
 * @param classOf the class of each operation, -1 for those that return
 * @param actions the action of each class
 * @param members the operations of each class in order of calls
 * @param expiresAt the event after which the operations of the class are unobserved; -1 if they always are; {@link
 *     PartOperations#NEVER} if they never are
 * @param counterOf the counter of each class while it is live; counter 0 is for unobserved writes
 * @param counterCount how many counters a configuration has; 0 if the part has no unknown operations
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record UnknownOperationClasses(
        int[] classOf, int[] actions, int[][] members, int[] expiresAt, int[] counterOf, int counterCount) {
    public static final int UNOBSERVED_COUNTER = 0;

    public static UnknownOperationClasses classify(
            PartOperations operations, StateLiveness liveness, boolean mergesEqualActions) {
        int[] classOf = new int[operations.actions().length];
        Arrays.fill(classOf, -1);
        Map<Integer, Integer> classOfAction = new HashMap<>();
        List<List<Integer>> members = new ArrayList<>();
        List<Integer> actions = new ArrayList<>();
        for (int operation = 0; operation < classOf.length; operation++) {
            if (operations.returnAt()[operation] == PartOperations.NEVER) {
                int action = operations.actions()[operation];
                Integer classNumber = mergesEqualActions ? classOfAction.get(action) : null;
                if (classNumber == null) {
                    classNumber = actions.size();
                    classOfAction.put(action, classNumber);
                    actions.add(action);
                    members.add(new ArrayList<>());
                }
                classOf[operation] = classNumber;
                members.get(classNumber).add(operation);
            }
        }
        int[] classActions = actions.stream().mapToInt(Integer::intValue).toArray();
        int[][] classMembers = new int[members.size()][];
        for (int unknownClass = 0; unknownClass < classMembers.length; unknownClass++) {
            classMembers[unknownClass] = members.get(unknownClass).stream()
                    .mapToInt(Integer::intValue)
                    .toArray();
        }
        return withCounters(classOf, classActions, classMembers, operations.callAt(), liveness);
    }

    private static UnknownOperationClasses withCounters(
            int[] classOf, int[] actions, int[][] members, int[] callAt, StateLiveness liveness) {
        int[] expiresAt = new int[actions.length];
        int[] firstCallAt = new int[actions.length];
        for (int unknownClass = 0; unknownClass < actions.length; unknownClass++) {
            int usefulUntil = liveness.usefulUntil(actions[unknownClass]);
            firstCallAt[unknownClass] = callAt[members[unknownClass][0]];
            // If the last reader returned before the first call, the operations are unobserved from the start.
            expiresAt[unknownClass] = usefulUntil < firstCallAt[unknownClass] ? -1 : usefulUntil;
        }
        int[] counterOf = new int[actions.length];
        int counterCount = actions.length == 0 ? 0 : assignCounters(firstCallAt, expiresAt, counterOf);
        return new UnknownOperationClasses(classOf, actions, members, expiresAt, counterOf, counterCount);
    }

    /** Fills {@code counterOf} and returns the number of counters. A counter is reused once its class has expired. */
    private static int assignCounters(int[] firstCallAt, int[] expiresAt, int[] counterOf) {
        List<Integer> byExpiry = new ArrayList<>();
        for (int unknownClass = 0; unknownClass < expiresAt.length; unknownClass++) {
            if (expiresAt[unknownClass] >= 0) {
                byExpiry.add(unknownClass);
            }
        }
        List<Integer> byFirstCall = new ArrayList<>(byExpiry);
        byFirstCall.sort(Comparator.comparingInt(unknownClass -> firstCallAt[unknownClass]));
        byExpiry.sort(Comparator.comparingInt(unknownClass -> expiresAt[unknownClass]));
        List<Integer> free = new ArrayList<>();
        int counterCount = 1;
        int nextExpiry = 0;
        for (int unknownClass : byFirstCall) {
            while (nextExpiry < byExpiry.size() && expiresAt[byExpiry.get(nextExpiry)] < firstCallAt[unknownClass]) {
                free.add(counterOf[byExpiry.get(nextExpiry++)]);
            }
            counterOf[unknownClass] = free.isEmpty() ? counterCount++ : free.removeLast();
        }
        return counterCount;
    }

    public int count() {
        return actions.length;
    }

    /** The largest value that a counter may have to hold. */
    public int countMax() {
        int total = 0;
        for (int[] operations : members) {
            total += operations.length;
        }
        return total;
    }
}
