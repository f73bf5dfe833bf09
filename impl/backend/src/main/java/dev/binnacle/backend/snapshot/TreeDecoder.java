package dev.binnacle.backend.snapshot;

import dev.binnacle.backend.file.DamagedFileException;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Turns {@link Trees} into records and table entries, and verifies their order and their checksums. */
public final class TreeDecoder implements KeyValueConsumer {
    private final Target target;
    private final ByteArrayOutputStream slices = new ByteArrayOutputStream();
    private @Nullable Table table; // null in the tree of records
    private Revision at = Revision.NONE;
    private int recordSizeBytes;

    /** Receives what was verified. */
    public interface Target {
        void addRecord(Revision at, byte[] stored) throws IOException;

        void addEntry(Table table, TableEntry entry) throws IOException;
    }

    public TreeDecoder(Target target) {
        this.target = target;
    }

    @Override
    public void startTree(String name) throws IOException {
        finish();
        table = name.equals(Trees.RECORDS)
                ? null
                : Table.REPLICATED.stream()
                        .filter(each -> Trees.nameOf(each).equals(name))
                        .findAny()
                        .orElseThrow(() -> DamagedFileException.of("it has the unknown tree " + name));
    }

    @Override
    public void accept(byte[] key, byte[] value) throws IOException {
        if (table == null) {
            acceptSlice(key, value);
            return;
        }
        TableEntry entry = TableEntry.decode(value);
        if (entry == null) {
            throw DamagedFileException.of("the checksum of an entry in table " + table + " does not match");
        }
        target.addEntry(table, entry);
    }

    private void acceptSlice(byte[] key, byte[] slice) throws IOException {
        if (slices.size() == 0) {
            boolean isFirstSlice = key.length > Revision.SIZE_BYTES && slice.length >= KeyValueCodec.KEY_OFFSET;
            if (!isFirstSlice || Revision.decode(key).compareTo(at) <= 0) {
                throw DamagedFileException.of("the record after revision " + at.main() + " is invalid");
            }
            at = Revision.decode(key);
            recordSizeBytes = KeyValueCodec.sizeBytes(slice);
        }
        if (!Arrays.equals(key, Trees.sliceKey(at, slices.size())) || recordSizeBytes > KeyValueCodec.SIZE_BYTES_MAX) {
            throw damagedRecord();
        }
        slices.writeBytes(slice);
        if (slices.size() >= recordSizeBytes) {
            byte[] stored = slices.toByteArray();
            slices.reset();
            if (!KeyValueCodec.isValid(at, stored)) {
                throw damagedRecord();
            }
            target.addRecord(at, stored);
        }
    }

    /** Checks that the last record is complete. */
    public void finish() throws DamagedFileException {
        if (slices.size() > 0) {
            throw damagedRecord();
        }
    }

    private DamagedFileException damagedRecord() {
        return DamagedFileException.of("the checksum of the record at revision " + at.main() + " does not match");
    }
}
