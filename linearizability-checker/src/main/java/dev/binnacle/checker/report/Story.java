package dev.binnacle.checker.report;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.explain.Attempt;
import java.util.Collection;
import java.util.List;

/**
 * An earlier name, kept for programs that use it.
 *
 * @deprecated use {@link Report}
 */
@Deprecated
public record Story(Headline headline, Timeline timeline, List<String> sentences, Core core, Placing placing) {

    /** See {@link Report.ReportHeader}. */
    public record Headline(String title, String model, Verdict verdict, long checkNs) {}

    /** See {@link Report.Witness}. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Placing(int[] place, List<String[]> states) {
        public static Placing none() {
            return new Placing(new int[0], List.of());
        }
    }

    /** See {@link Report.Core}. */
    public record Core(List<Integer> operations, int failing, List<Attempt> attempts, String base) {
        public static Core none() {
            return of(List.of());
        }

        public static Core of(List<Integer> operations) {
            Report.Core core = Report.Core.of(operations);
            return new Core(core.operations(), core.failing(), core.attempts(), core.base());
        }
    }

    public static Story of(Report report) {
        Report.ReportHeader header = report.header();
        Report.Core core = report.core();
        Report.Witness witness = report.witness().get();
        return new Story(
                new Headline(header.title(), header.model(), header.verdict(), header.checkNs()),
                report.timeline(),
                report.sentences(),
                new Core(core.operations(), core.failing(), core.attempts(), core.base()),
                new Placing(witness.positions(), witness.states()));
    }

    public Report toReport() {
        return new Report(
                new Report.ReportHeader(headline.title, headline.model, headline.verdict, headline.checkNs),
                timeline,
                sentences,
                new Report.Core(core.operations, core.failing, core.attempts, core.base),
                new Report.Witness(placing.place, placing.states));
    }

    static Collection<Report> toReports(List<Story> stories) {
        return stories.stream().map(Story::toReport).toList();
    }
}
