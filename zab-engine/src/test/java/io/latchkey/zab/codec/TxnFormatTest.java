package io.latchkey.zab.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.testing.NewSeeds;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TxnFormatTest {
    private static final List<Acl> ACL =
            List.of(new Acl(Acl.ALL, new Id("digest", "ann:hash")), new Acl(-1, new Id("ip", "10.0.0.0/8")));

    private static Txn create() {
        return new Txn.Create("/ä/中", new byte[] {1, 2}, ACL, NodeKind.EPHEMERAL, 0xfe00_0000_0000_0001L);
    }

    static Stream<Txn> txns() {
        return Stream.of(
                create(),
                new Txn.Create("/a", null, Acl.OPEN, NodeKind.CONTAINER, 0),
                new Txn.Create("/a", new byte[0], Acl.OPEN, NodeKind.PERSISTENT, 0),
                new Txn.Delete("/a"),
                new Txn.SetData("/a", new byte[1000], Integer.MAX_VALUE),
                new Txn.SetData("/a", null, Integer.MIN_VALUE),
                new Txn.SetAcl("/a", ACL, 3),
                new Txn.Noop(),
                new Txn.Multi(List.of()),
                new Txn.Multi(List.of(create(), new Txn.Extended(new Txn.Delete("/a"), List.of(create())))),
                new Txn.Extended(new Txn.CloseSession(5, List.of("/a"), true), List.of(create(), create())),
                new Txn.OpenSession(-5, new byte[16], 4_000),
                new Txn.AttachSession(Long.MIN_VALUE),
                new Txn.CloseSession(5, List.of("/a", "/b/c"), false),
                new Txn.CloseSession(5, List.of("/a", "/b/c", "/d"), true, List.of(0, 2)),
                new Txn.CloseCrowdedSession(5, true, List.of()),
                new Txn.CloseCrowdedSession(5, true, List.of(0, 200_000)),
                new Txn.Create("/a", null, Acl.OPEN, NodeKind.TOMBSTONE, 0),
                new Txn.Failed(ErrorCode.THROTTLED, List.of()),
                new Txn.Failed(ErrorCode.NO_NODE, List.of(ErrorCode.OK, ErrorCode.NO_NODE)));
    }

    private static TxnRecord record(Txn txn) {
        return new TxnRecord(254, 1L << 40, -7, 1_700_000_000_000L, 0x8000_0000_0000_0001L, txn);
    }

    @ParameterizedTest
    @MethodSource("txns")
    void record_round_trips(Txn txn) {
        TxnRecord record = record(txn);
        TxnRecord decoded = TxnFormat.decode(TxnFormat.encode(record));
        assertThat(decoded).usingRecursiveComparison().isEqualTo(record);
    }

    @Test
    void test_data_covers_every_transaction_type() {
        assertThat(txns().<Class<?>>map(Object::getClass).distinct().toList())
                .containsExactlyInAnyOrderElementsOf(List.of(Txn.class.getPermittedSubclasses()));
    }

    @Test
    void encoder_gives_up_on_an_oversized_transaction_without_building_it() {
        Encoder encoder = new Encoder();
        Txn.SetData large = new Txn.SetData("/large", new byte[1 << 20], 7);
        byte[] whole = TxnFormat.encode(record(large));

        assertThat(encoder.encodeAtMost(0, record(new Txn.Multi(Collections.nCopies(5_000, large))), 3 << 20))
                .isNull();
        assertThat(encoder.encodeAtMost(8, record(large), whole.length - 1)).isNull();
        assertThat(encoder.encodeAtMost(8, record(large), whole.length)).endsWith(whole);
    }

    @Test
    void reused_encoder_produces_the_same_bytes() {
        Encoder encoder = new Encoder();
        TxnRecord large = record(new Txn.SetData("/large", new byte[100_000], 7));
        for (Txn txn : txns().toList()) {
            assertThat(encoder.encode(0, record(txn))).isEqualTo(TxnFormat.encode(record(txn)));
            assertThat(encoder.encode(0, large)).isEqualTo(TxnFormat.encode(large));
        }
    }

    @Test
    void decode_reuses_the_submitted_data_array_if_it_is_equal() {
        byte[] sent = {1, 2, 3};
        byte[] bytes = TxnFormat.encode(record(new Txn.SetData("/a", sent.clone(), 7)));

        TxnRecord own =
                TxnFormat.decode(bytes, 0, (server, number) -> server == 254 && number == 1L << 40 ? sent : null);
        TxnRecord changed = TxnFormat.decode(bytes, 0, (server, number) -> new byte[] {1, 2, 4});

        assertThat(((Txn.SetData) own.txn()).data()).isSameAs(sent);
        assertThat(((Txn.SetData) changed.txn()).data()).containsExactly(1, 2, 3);
    }

    @Test
    void set_data_of_100_bytes_encodes_to_less_than_160_bytes() {
        byte[] bytes = TxnFormat.encode(record(new Txn.SetData("/config/app/key", new byte[100], 7)));
        assertThat(bytes.length).isLessThan(160);
    }

    private static int changes(Txn txn) {
        return TxnFormat.estimateChanges(TxnFormat.encode(record(txn)), 0);
    }

    @Test
    void change_count_is_estimated_without_decoding() {
        Txn close = new Txn.CloseSession(5, List.of("/a", "/b/c", "/d"), true, List.of(0, 2));
        assertThat(changes(create())).isEqualTo(1);
        assertThat(changes(close)).isEqualTo(4);
        assertThat(changes(new Txn.Multi(List.of(create(), create())))).isEqualTo(2);
        assertThat(changes(new Txn.Extended(close, List.of(create())))).isGreaterThanOrEqualTo(5);
        assertThat(changes(new Txn.CloseCrowdedSession(5, true, List.of())))
                .as("an unknown count is estimated as large")
                .isGreaterThan(1_000);
    }

    @ParameterizedTest
    @MethodSource("txns")
    void truncated_record_or_trailing_bytes_are_rejected(Txn txn) {
        byte[] bytes = TxnFormat.encode(record(txn));
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> TxnFormat.decode(truncated)).isInstanceOf(FormatException.class);
        }
        assertThatThrownBy(() -> TxnFormat.decode(Arrays.copyOf(bytes, bytes.length + 1)))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("trailing bytes");
    }

    @ParameterizedTest
    @MethodSource("txns")
    void corrupt_record_is_decoded_or_rejected_without_crashing(Txn txn) {
        ByteCorrupter.each(TxnFormat.encode(record(txn)), 300, TxnFormat::decode);
    }

    @NewSeeds(5)
    void corrupt_records_do_not_crash_the_decoder_for_new_seeds(long seed) {
        txns().forEach(txn -> ByteCorrupter.each(TxnFormat.encode(record(txn)), 2_000, seed, TxnFormat::decode));
    }

    @Test
    void unknown_format_version_is_rejected() {
        byte[] bytes = TxnFormat.encode(record(new Txn.Noop()));
        bytes[0] = 2;
        assertThatThrownBy(() -> TxnFormat.decode(bytes))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("version 2");
    }

    @Test
    void too_deeply_nested_multi_is_rejected() {
        Txn three = new Txn.Multi(List.of(new Txn.Multi(List.of(new Txn.Multi(List.of(new Txn.Noop()))))));
        byte[] bytes = TxnFormat.encode(record(three));
        assertThatThrownBy(() -> TxnFormat.decode(bytes))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("deep");
    }

    @Test
    void change_estimate_rejects_deep_nesting_instead_of_overflowing_the_stack() {
        byte[] noop = TxnFormat.encode(record(new Txn.Noop()));
        byte[] extended = TxnFormat.encode(record(new Txn.Extended(new Txn.Noop(), List.of())));
        int tag = noop.length - 1;
        byte[] nested = Arrays.copyOf(noop, 1_000_000);
        Arrays.fill(nested, tag, nested.length, extended[tag]);
        assertThatThrownBy(() -> TxnFormat.estimateChanges(nested, 0))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("deep");
    }

    @Test
    void session_with_a_short_password_is_rejected() {
        byte[] bytes = TxnFormat.encode(record(new Txn.OpenSession(5, new byte[15], 4_000)));
        assertThatThrownBy(() -> TxnFormat.decode(bytes))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("password length 15");
    }
}
