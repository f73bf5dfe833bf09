package dev.binnacle.spec.logic;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A run of the model with concrete values: {@code (run NAME (world ...) (ACTION parameter value...)...)}.
 *
 * @param world the number of values of each sort, and the content of functions and fixed relations
 */
public record ProofRun(String name, SExpression world, List<Step> steps) {
    /**
     * A step; parameters without a value are found.
     *
     * @param isRefused whether the action must not be possible
     */
    public record Step(Action action, Map<String, Integer> arguments, boolean isRefused, String text) {}

    public static ProofRun parse(SExpression declaration, ProofModel model) {
        List<SExpression> rest = declaration.rest();
        List<Step> steps = new ArrayList<>();
        for (SExpression step : rest.subList(2, rest.size())) {
            boolean isRefused = step.startsWith("refused");
            List<SExpression> words = isRefused ? step.rest() : step.items();
            Action action = model.actions().get(words.get(0).word());
            if (action == null) {
                throw step.error("unknown action " + words.get(0));
            }
            Map<String, Integer> arguments = new LinkedHashMap<>();
            for (int i = 1; i < words.size(); i += 2) {
                String parameter = words.get(i).word();
                if (action.parameters().stream().noneMatch(each -> each.name().equals(parameter))) {
                    throw step.error(action.name() + " has no parameter " + parameter);
                }
                arguments.put(parameter, Integer.parseInt(words.get(i + 1).word()));
            }
            steps.add(new Step(action, arguments, isRefused, step.toString()));
        }
        return new ProofRun(rest.get(0).word(), rest.get(1), steps);
    }
}
