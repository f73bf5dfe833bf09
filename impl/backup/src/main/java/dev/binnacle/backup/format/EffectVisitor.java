package dev.binnacle.backup.format;

import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;

/** Receives what log entries have done to a store. Records come in the order of their revisions. */
public interface EffectVisitor {
    EffectVisitor NONE = new EffectVisitor() {};

    /** A version of a key, or its deletion. Its main revision is its mod revision. */
    default void onRecord(int sub, MvccKeyValue record) throws IOException {}

    default void onTableChange(TableChange change) throws IOException {}

    /** The effects so far make up this state. */
    default void onPoint(Point point) throws IOException {}
}
