package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The regular expression of {@code --cases}. */
record CasePattern(String regex) {
    static final CasePattern ALL = new CasePattern(".*");

    /** An innermost group of alternatives, unless it is special or repeated. */
    private static final Pattern CHOICE = Pattern.compile("\\((?:\\?:)?([^()?][^()]*)\\)(?![*+?{])");

    /** A bar outside of parentheses. */
    private static final Pattern BAR = Pattern.compile("\\|(?![^(]*\\))");

    /** With these, a bar or a parenthesis may be a mere character, or belong to a nested group. */
    private static final Pattern INTRICATE = Pattern.compile("\\\\[()|Q]|\\[[^]]*[()|]|\\([^)]*\\(|\\(\\?[^:]");

    CasePattern {
        try {
            Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("--cases: " + e.getDescription() + " in " + regex, e);
        }
    }

    /** Whether the user has asked for the selected cases, so that none of them may be left out. */
    boolean namesCases() {
        return !equals(ALL);
    }

    /** @throws IllegalArgumentException if an alternative matches no case, as a misspelt name does */
    List<BenchCase> select(List<BenchCase> offered) {
        for (String alternative : alternatives()) {
            if (offered.stream().noneMatch(each -> each.name().matches(alternative))) {
                throw new IllegalArgumentException(
                        "--cases " + alternative + " matches none of "
                                + offered.stream().map(BenchCase::name).toList()
                                + "; --quick offers fewer cases, and --growth, --long, --calls, --go-client and --kube-apiserver more");
            }
        }
        return offered.stream().filter(each -> each.name().matches(regex)).toList();
    }

    /** Returns for each alternative an expression that needs it. */
    private List<String> alternatives() {
        if (INTRICATE.matcher(regex).find()) {
            return List.of(regex);
        }
        List<String> alternatives = new ArrayList<>();
        for (String branch : BAR.split(regex, -1)) {
            alternatives.add(branch);
            for (Matcher group = CHOICE.matcher(branch); group.find(); ) {
                for (String choice : group.group(1).split("\\|", -1)) {
                    alternatives.add(branch.substring(0, group.start()) + choice + branch.substring(group.end()));
                }
            }
        }
        return alternatives.isEmpty() ? List.of(regex) : alternatives;
    }
}
