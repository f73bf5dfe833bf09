package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.LentRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32C;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(AlsoWithTinySizes.class)
class KeyHashProperties {
    @Property(tries = 200)
    void the_hash_is_the_checksum_of_all_records_wherever_its_parts_end(
            @ForAll @Size(max = 8) List<@IntRange(max = 12) Integer> partCounts, @ForAll long seed) {
        Random random = new Random(seed);
        KeyHash hash = new KeyHash(new KeyTree<>(), Long.MAX_VALUE, KeyReader.NEVER_COMPACTED);
        CRC32C expected = new CRC32C();
        expected.update(EtcdRecordCodec.text("key"));
        List<KeyHash.Part> parts = new ArrayList<>();
        long main = 1;

        for (int count : partCounts) {
            parts.add(hash.newPart());
            for (int sub = 0; sub < count; sub++) {
                MvccKeyValue record = new MvccKeyValue(
                        anyBytes(random), random.nextLong(), ++main, random.nextInt(4), anyBytes(random), -sub);
                parts.getLast().visit(main, sub, LentRecord.of(record));
                expected.update(EtcdRecordCodec.revisionKey(main, sub, EtcdRecordCodec.isTombstone(record)));
                expected.update(EtcdRecordCodec.encodeKeyValue(record));
            }
        }
        parts.forEach(hash::append);

        assertThat(hash.value()).isEqualTo((int) expected.getValue());
    }

    private static byte[] anyBytes(Random random) {
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(17))];
        random.nextBytes(bytes);
        return bytes;
    }

    @Example
    void checksums_of_more_than_four_gibibytes_are_joined() {
        long half = 3L << 30;

        assertThat(Crc32cJoin.of(7, 0, 2 * half)).isEqualTo(Crc32cJoin.of(Crc32cJoin.of(7, 0, half), 0, half));
    }
}
