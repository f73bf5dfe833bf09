package dev.binnacle.backend.snapshot;

import dev.binnacle.backend.file.AppliedPosition;

/**
 * The metadata of a snapshot.
 *
 * @param applied log position of its state
 * @param membership bytes of the caller, at most 1 MiB
 */
public record SnapshotHeader(AppliedPosition applied, byte[] membership) {}
