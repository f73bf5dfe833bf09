package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import dev.binnacle.datadir.migration.LogTranslator.TranslatedLog;
import dev.binnacle.etcd.api.AuthUserAddRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.datadir.MemberChange;
import dev.binnacle.etcd.datadir.RaftRequest;
import dev.binnacle.etcd.datadir.RequestHeader;
import dev.binnacle.etcd.datadir.WalEntry;
import dev.binnacle.etcd.datadir.WalHardState;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.store.Principal;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What makes the logs of all members agree after the migration. */
class LogTranslatorTest {
    private static final long CLUSTER = 7;

    /** The log of a member whose cluster has members 1 and 2. Entry 3 is that of a new leader. */
    private static final List<WalEntry> ENTRIES = List.of(
            founder(1),
            founder(2),
            entry(3, 2, ByteString.EMPTY),
            entry(4, 2, put("a").toByteString()),
            entry(5, 2, newUser().toByteString()),
            entry(6, 3, ByteString.EMPTY),
            entry(7, 3, put("b").toByteString()));

    private static WalEntry founder(long memberId) {
        MemberChange change = MemberChange.newBuilder()
                .setMemberId(memberId)
                .setMemberJson(ByteString.copyFromUtf8("{\"peerURLs\":[\"http://" + memberId + "\"]}"))
                .build();
        return entry(memberId, 1, change.toByteString()).toBuilder()
                .setType(WalEntry.Type.MEMBER_CHANGE)
                .build();
    }

    private static WalEntry entry(long index, long term, ByteString data) {
        return WalEntry.newBuilder().setIndex(index).setTerm(term).setData(data).build();
    }

    private static RaftRequest put(String key) {
        return RaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setUsername("ann").setAuthRevision(5))
                .setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
    }

    /** Up to etcd 3.4, the log has the password and every member hashes it. */
    private static RaftRequest newUser() {
        return RaftRequest.newBuilder()
                .setUserAdd(AuthUserAddRequest.newBuilder().setName("ann").setPassword("secret"))
                .build();
    }

    private static TranslatedLog translate(List<WalEntry> entries, WalHardState state, long applied, long start)
            throws IOException {
        EtcdLog log = new EtcdLog(new WalIdentity(CLUSTER, 1), state, entries.size(), consumer -> {
            for (WalEntry entry : entries) {
                consumer.accept(entry);
            }
        });
        RequestTranslator requests = new RequestTranslator(new RequestTranslator.Settings(2, 4), CLUSTER);
        var source = new LogTranslator.Source(SnapshotPosition.none(1), log, requests, applied, start, Long.MAX_VALUE);
        return new LogTranslator(source).translate(entry -> {});
    }

    private static WalHardState hardState(long term, long vote, long commit) {
        return WalHardState.newBuilder()
                .setTerm(term)
                .setVote(vote)
                .setCommit(commit)
                .build();
    }

    @Test
    void every_entry_keeps_its_index_and_term() throws IOException {
        TranslatedLog log = translate(ENTRIES, hardState(3, 2, 6), 4, 0);

        assertThat(log.entries()).extracting(Entry::index).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
        assertThat(log.entries()).extracting(Entry::term).containsExactly(1L, 1L, 2L, 2L, 2L, 3L, 3L);
        assertThat(log.entries().get(2).kind()).isEqualTo(EntryKind.NOOP);
        assertThat(CommandCodec.decode(log.entries().get(3).payload(), ProposalHeader.SIZE_BYTES))
                .isInstanceOfSatisfying(Command.Authenticated.class, command -> {
                    assertThat(command.principal()).isEqualTo(new Principal("ann", 5));
                    assertThat(command.unwrapped()).isInstanceOf(TxnOp.Put.class);
                });
    }

    @Test
    void members_with_databases_of_different_age_translate_an_entry_alike() throws IOException {
        TranslatedLog one = translate(ENTRIES, hardState(3, 2, 6), 4, 2);
        TranslatedLog other = translate(ENTRIES, hardState(3, 1, 7), 6, 4);

        assertThat(one.entries().subList(2, 5))
                .usingRecursiveFieldByFieldElementComparator()
                .isEqualTo(other.entries());
        assertThat(one.start().membership()).isEqualTo(other.start().membership());
        assertThat(one.start().membership().voters()).containsExactly(1L, 2L);
        assertThat(other.start().index()).isEqualTo(4);
        assertThat(other.start().term()).isEqualTo(2);
    }

    @Test
    void term_and_vote_are_kept_and_entries_above_the_commit_index_stay_uncommitted() throws IOException {
        assertThat(translate(ENTRIES, hardState(5, 2, 6), 4, 0).hardState()).isEqualTo(new HardState(5, 2, 6));
    }

    @Test
    void entries_of_the_database_and_founding_members_are_committed() throws IOException {
        assertThat(translate(ENTRIES, hardState(3, 0, 3), 5, 0).hardState().commitIndex())
                .isEqualTo(5);
        assertThat(translate(ENTRIES, WalHardState.getDefaultInstance(), 0, 0).hardState())
                .isEqualTo(new HardState(3, HardState.NONE, 2));
    }

    @Test
    void a_commit_index_beyond_the_log_shows_lost_entries() {
        assertThatIOException()
                .isThrownBy(() -> translate(ENTRIES, hardState(3, 0, 8), 5, 0))
                .withMessageStartingWith("the write-ahead log ends at entry 7, but entry 8 was committed");
    }

    @Test
    void an_unknown_request_is_refused() {
        ByteString unknown = ByteString.copyFrom(new byte[] {(byte) 0xfa, 0x7f, 0}); // field 2047

        assertThatIOException()
                .isThrownBy(() -> translate(List.of(entry(1, 1, unknown)), hardState(1, 0, 1), 0, 0))
                .withMessageContaining("entry 1 of the write-ahead log cannot be translated")
                .withMessageContaining("[2047]");
    }
}
