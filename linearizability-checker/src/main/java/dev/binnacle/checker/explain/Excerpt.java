package dev.binnacle.checker.explain;

import java.util.List;

/** A few operations that show a violation whose core would be too long to read, with the sentences that they need. */
record Excerpt<S>(Window<S> window, List<String> sentences) {}
