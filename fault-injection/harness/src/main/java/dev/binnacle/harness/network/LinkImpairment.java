package dev.binnacle.harness.network;

import dev.binnacle.harness.host.Capability;
import java.util.Locale;

/** An impairment of a link. */
public sealed interface LinkImpairment {
    /** The capability that this impairment requires. */
    Capability requiredCapability();

    /** Drops all packets silently. */
    record Cut() implements LinkImpairment {
        @Override
        public Capability requiredCapability() {
            return Capability.LINKS;
        }
    }

    /** Resets connections when data is sent. */
    record Reset() implements LinkImpairment {
        @Override
        public Capability requiredCapability() {
            return Capability.RESETS;
        }
    }

    /** Resets some connections in place of an answer, after the request has arrived. It is only for clients. */
    record LoseAnswers() implements LinkImpairment {
        /** A younger connection mostly keeps its answers, so that a client can connect again and repeat its request. */
        static final int YOUTH_MS = 500;

        static final int YOUNG_CONNECTIONS_PER_LOSS = 4;

        @Override
        public Capability requiredCapability() {
            return Capability.RESETS;
        }
    }

    /** Drops larger packets silently, as a link with a wrong MTU does. */
    record DropLarge(int sizeBytesMax) implements LinkImpairment {
        @Override
        public Capability requiredCapability() {
            return Capability.LINKS;
        }
    }

    /**
     * The connections that the sender has opened so far hang, as when a firewall forgets them. New connections work,
     * and so do those that the receiver has opened.
     */
    record HangConnections() implements LinkImpairment {
        @Override
        public Capability requiredCapability() {
            return Capability.LINKS;
        }
    }

    /** @param probability that a packet is dropped, between 0 and 1 */
    record Loss(double probability) implements LinkImpairment {
        /** The end of a rule of iptables. */
        String asMatchAndTarget() {
            return String.format(Locale.ROOT, "-m statistic --mode random --probability %.3f -j DROP\n", probability);
        }

        @Override
        public Capability requiredCapability() {
            return Capability.LOSS;
        }
    }

    /** @param jitterMs the delay varies by up to this much in both directions */
    record Delay(int delayMs, int jitterMs) implements LinkImpairment {
        @Override
        public Capability requiredCapability() {
            return Capability.DELAYS;
        }
    }

    record Bandwidth(int bytesPerSecond) implements LinkImpairment {
        @Override
        public Capability requiredCapability() {
            return Capability.BANDWIDTH;
        }
    }

    /** The probabilities for each packet are between 0 and 1. */
    record PacketErrors(double duplicateProbability, double corruptProbability, double reorderProbability)
            implements LinkImpairment {
        @Override
        public Capability requiredCapability() {
            return Capability.PACKETS;
        }
    }
}
