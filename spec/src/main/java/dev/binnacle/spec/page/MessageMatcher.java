package dev.binnacle.spec.page;

import dev.binnacle.spec.page.PageStep.SentMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the sender of each message that arrives. A trace cannot tell equal messages apart. Unless the record names the
 * sender, the newest ones count as delivered, in the order in which they were sent.
 */
final class MessageMatcher {
    private static final int MOMENT_MS = 10;

    /** The messages with the same words. */
    private static final class Copies {
        final Deque<SentMessage> underWay = new ArrayDeque<>();
        final List<PageStep> senders = new ArrayList<>();
        final List<PageStep> receivers = new ArrayList<>();
    }

    private final Map<List<String>, Copies> byWords = new LinkedHashMap<>();
    private final Map<List<String>, SentMessage> originals = new HashMap<>();
    private final Map<List<String>, PageStep> newestSender = new HashMap<>();

    void onSent(PageStep step, List<String> message) {
        var sent = new SentMessage(step, message);
        step.sent.add(sent);
        SentMessage original = originals.get(message);
        long nowMs = step.event.atMs();
        if (original != null && nowMs != RunEvent.NONE && nowMs - original.sender.event.atMs() <= MOMENT_MS) {
            sent.original = original;
        } else {
            originals.put(message, sent);
        }
        byWords.computeIfAbsent(message, any -> new Copies()).underWay.push(sent);
        newestSender.put(message, step);
        newestSender.put(headerOf(message), step);
    }

    void onReceived(PageStep step, List<String> message, @Nullable PageStep sender) {
        Copies copies = byWords.getOrDefault(message, new Copies());
        if (sender != null) {
            step.setSource(sender);
            sender.sent.stream()
                    .filter(sent -> !sent.hasArrived && sent.words.equals(message))
                    .findFirst()
                    .ifPresent(sent -> {
                        sent.hasArrived = true;
                        copies.underWay.remove(sent);
                    });
        } else if (copies.underWay.isEmpty()) {
            // This is a duplicate, or the heartbeat that the transport sends ahead of another.
            step.setSource(newestSender.getOrDefault(message, newestSender.get(headerOf(message))));
        } else {
            SentMessage sent = copies.underWay.pop();
            sent.hasArrived = true;
            copies.senders.add(sent.sender);
            copies.receivers.add(step);
        }
    }

    private static List<String> headerOf(List<String> message) {
        return message.subList(0, 4);
    }

    /** After the last step. */
    void finish() {
        for (Copies copies : byWords.values()) {
            copies.senders.sort(Comparator.comparingInt(step -> step.number));
            for (int i = 0; i < copies.receivers.size(); i++) {
                copies.receivers.get(i).setSource(copies.senders.get(i));
            }
        }
    }
}
