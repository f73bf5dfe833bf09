package dev.binnacle.checker.revisions;

/**
 * Why the replay cannot go on with the writers that it has assigned to the gaps.
 *
 * @param lastRelevant no other writer of a later gap can resolve it; 0 if no assignment at all can
 */
record Contradiction(EtcdFinding finding, long lastRelevant) {
    static Contradiction certain(EtcdFinding finding) {
        return new Contradiction(finding, 0);
    }

    /** Returns a contradiction that another writer of any gap so far may resolve. */
    static Contradiction possible(EtcdFinding finding) {
        return new Contradiction(finding, Long.MAX_VALUE);
    }

    static Contradiction of(EtcdFinding finding, boolean isCertain) {
        return isCertain ? certain(finding) : possible(finding);
    }
}
