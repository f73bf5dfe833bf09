package dev.binnacle.spec.page;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One row of the page. {@link RunSteps} fills it. */
final class PageStep {
    /** From 1. */
    final int number;

    /** Its first event. */
    final RunEvent event;

    /** The earlier steps without which it would not have happened, as far as the record shows them. */
    final List<PageStep> causes = new ArrayList<>();

    final List<SentMessage> sent = new ArrayList<>();
    final List<String> remarks = new ArrayList<>();
    String text;
    Map<String, Object> state = Map.of();
    boolean electsLeader;

    /** It proposes a change of the membership that is not refused, or applies one. */
    boolean changesMembers;

    /** The step that sent the message that arrives here, or the request that is answered here. */
    @Nullable
    PageStep source;

    /** A message that the step has sent. */
    static final class SentMessage {
        final PageStep sender;
        final List<String> words;
        boolean hasArrived;

        /** An equal message that was sent a moment earlier. */
        @Nullable
        SentMessage original;

        SentMessage(PageStep sender, List<String> words) {
            this.sender = sender;
            this.words = words;
        }

        /** Members leave out such repetitions on purpose, so a healthy network would seem to lose messages. */
        String fate() {
            boolean isNeedless = original != null && original.hasArrived;
            return hasArrived ? "arrives" : isNeedless ? "needless" : "lost";
        }
    }

    PageStep(int number, RunEvent event) {
        this.number = number;
        this.event = event;
        this.text = event.text();
    }

    boolean isOfClient() {
        return event.kind() == RunEvent.Kind.REQUEST || event.kind() == RunEvent.Kind.RESPONSE;
    }

    void setSource(@Nullable PageStep step) {
        source = step;
        addCause(step);
    }

    void addCause(@Nullable PageStep step) {
        if (step != null) {
            causes.add(step);
        }
    }
}
