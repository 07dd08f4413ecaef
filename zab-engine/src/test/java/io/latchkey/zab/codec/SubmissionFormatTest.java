package io.latchkey.zab.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.testing.NewSeeds;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubmissionFormatTest {
    private static final Caller CALLER =
            new Caller(List.of(new Id("ip", "10.1.2.3"), new Id("digest", "ann:hash")), false);

    private static Request create(CreateMode mode) {
        return new Request.Create("/ä/中", new byte[] {1, 2}, Acl.OPEN, mode);
    }

    static Stream<Request> requests() {
        Stream<Request> creates = Arrays.stream(CreateMode.values()).map(SubmissionFormatTest::create);
        return Stream.concat(
                creates,
                Stream.of(
                        new Request.Create("", null, List.of(), CreateMode.PERSISTENT),
                        new Request.Delete("/a", -1),
                        new Request.SetData("/a", new byte[0], -2),
                        new Request.SetAcl("/a", List.of(new Acl(0, Id.ANYONE)), 3),
                        new Request.Check("/a", 7),
                        new Request.Multi(List.of()),
                        new Request.Multi(List.of(create(CreateMode.CONTAINER), new Request.Check("/a", 1))),
                        new Request.Sync(),
                        new Request.Refused(ErrorCode.THROTTLED),
                        new Request.OpenSession(-1, new byte[16], 4_000),
                        new Request.AttachSession(1, new byte[3]),
                        new Request.CloseSession(1),
                        new Request.ExpireSession(2),
                        new Request.ReapContainer("/c"),
                        new Request.Acquire(
                                List.of(
                                        new Request.NewEntry("/locks/a", 1, "_c_1-lock-", new byte[] {1}),
                                        new Request.NewEntry("/ä", 0, "_c_1-__READ__", null)),
                                Acl.OPEN,
                                true,
                                false),
                        new Request.TakePermits(
                                new Request.NewEntry("/s/locks", 2, "_c_1-lock-", new byte[] {1}),
                                3,
                                5,
                                Acl.OPEN,
                                false,
                                true),
                        new Request.Reconfigure(new byte[] {1, 2}, -1),
                        new Request.TransferLeadership(3)));
    }

    static Submission submission(Request request) {
        return new Submission(0xfe00_0000_0000_0001L, 1L << 33, CALLER, new Note("ann", "why", 7), request);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void submission_round_trips(Request request) {
        Submission submission = submission(request);
        Submission decoded = SubmissionFormat.decode(SubmissionFormat.encode(submission));
        assertThat(decoded).usingRecursiveComparison().isEqualTo(submission);
    }

    @Test
    void test_data_covers_every_request_type() {
        Set<Class<?>> kinds = new HashSet<>(List.of(Request.class.getPermittedSubclasses()));
        kinds.remove(Request.OfNode.class);
        kinds.addAll(List.of(Request.OfNode.class.getPermittedSubclasses()));
        kinds.remove(Request.StoreMembers.class); // created by the leader and never sent
        assertThat(requests().<Class<?>>map(Object::getClass).distinct().toList())
                .containsExactlyInAnyOrderElementsOf(kinds);
    }

    @Test
    void server_submission_round_trips_as_trusted_without_a_note() {
        Submission submission = Submission.ofServer(new Request.Sync());
        assertThat(SubmissionFormat.decode(SubmissionFormat.encode(submission))).isEqualTo(submission);
    }

    @Test
    void flags_of_the_engine_have_the_released_encoding() {
        Request create = new Request.Create("/locks", null, Acl.OPEN, CreateMode.PERSISTENT);
        Caller caller = HiddenDefaultNodes.withMultipartResult(Caller.DELEGATE, create);
        Submission submission = new Submission(0, 0, caller, null, new Request.Sync());
        String released =
                "010000000000000000000102226c617463686b65792d64656c6567617465001e6c617463686b65792d756e75736564000000";

        assertThat(HexFormat.of().formatHex(SubmissionFormat.encode(submission)))
                .isEqualTo(released);
        assertThat(SubmissionFormat.decode(HexFormat.of().parseHex(released))).isEqualTo(submission);
    }

    @Test
    void metadata_and_identities_cannot_be_encoded_as_each_other() {
        for (Caller caller : List.of(
                CALLER.with(new Caller.Metadata("token", "ci")),
                new Caller(List.of(new Id("latchkey-delegate", "")), true))) {
            Submission submission = new Submission(0, 0, caller, null, new Request.Sync());
            assertThatThrownBy(() -> SubmissionFormat.encode(submission)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "plain", "ä中", "\ud83d\ude00", "\ud800", "a\udc00\ud800b", "\ufffd", "\0"})
    void strings_round_trip_even_with_unpaired_surrogates(String text) {
        Submission submission = new Submission(0, 0, CALLER, new Note(text, text), new Request.Delete(text, 1));
        assertThat(SubmissionFormat.decode(SubmissionFormat.encode(submission))).isEqualTo(submission);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void truncated_submission_or_trailing_bytes_are_rejected(Request request) {
        byte[] bytes = SubmissionFormat.encode(submission(request));
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> SubmissionFormat.decode(truncated)).isInstanceOf(FormatException.class);
        }
        assertThatThrownBy(() -> SubmissionFormat.decode(Arrays.copyOf(bytes, bytes.length + 1)))
                .isInstanceOf(FormatException.class);
    }

    @ParameterizedTest
    @MethodSource("requests")
    void corrupt_submission_is_decoded_or_rejected_without_crashing(Request request) {
        ByteCorrupter.each(SubmissionFormat.encode(submission(request)), 300, SubmissionFormat::decode);
    }

    @NewSeeds(5)
    void corrupt_submissions_do_not_crash_the_decoder_for_new_seeds(long seed) {
        requests()
                .forEach(request -> ByteCorrupter.each(
                        SubmissionFormat.encode(submission(request)), 2_000, seed, SubmissionFormat::decode));
    }

    @Test
    void nested_multi_is_rejected() {
        Request nested = new Request.Multi(List.of(new Request.Multi(List.of())));
        byte[] bytes = SubmissionFormat.encode(submission(nested));
        assertThatThrownBy(() -> SubmissionFormat.decode(bytes)).isInstanceOf(FormatException.class);
    }

    @Test
    void invalid_utf8_is_rejected() {
        byte[] bytes = SubmissionFormat.encode(new Submission(0, 0, CALLER, null, new Request.ReapContainer("abc")));
        bytes[bytes.length - 1] = (byte) 0xc3;
        assertThatThrownBy(() -> SubmissionFormat.decode(bytes))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("UTF-8");
    }
}
