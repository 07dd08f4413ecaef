package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.codec.SubmissionFormat;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMetadataTest {
    private static final RequestMetadata METADATA =
            new RequestMetadata("192.0.2.1", "http", "UI", "cli", "00-1", "CHANGE 0 -1 true", 42);

    /** Written by the first released server. Servers of different releases must read each other's requests. */
    private static final String FORWARDED =
            "010000000000000000000109106c617463686b657906616e6e1c6c617463686b65792d746f6b656e0463691a6c617463686b"
                    + "65792d66726f6d123139322e302e322e311a6c617463686b65792d646f6f720868747470186c617463686b65792d77617904"
                    + "55491a6c617463686b65792d7361797306636c691c6c617463686b65792d74726163650830302d31206c617463686b65792d"
                    + "72656c65617365204348414e47452030202d312074727565246c617463686b65792d6c6f6f6b65642d61740434320000";

    @Test
    void forwarded_metadata_has_the_released_encoding() {
        List<Id> ids = List.of(new Id(RequestAttribution.USER, "ann"), new Id(RequestAttribution.TOKEN, "ci"));
        Caller caller = METADATA.addTo(new Caller(ids, true));

        byte[] encoded = SubmissionFormat.encode(new Submission(0, 0, caller, null, new Request.Sync()));
        Caller decoded =
                SubmissionFormat.decode(HexFormat.of().parseHex(FORWARDED)).caller();

        assertThat(HexFormat.of().formatHex(encoded)).isEqualTo(FORWARDED);
        assertThat(decoded.ids()).isEqualTo(ids);
        assertThat(RequestMetadata.of(decoded)).isEqualTo(METADATA);
    }

    @Test
    void metadata_adds_no_identity() {
        assertThat(METADATA.addTo(Caller.SERVER).ids()).isEmpty();
    }

    @Test
    void absent_metadata_leaves_the_caller_unchanged() {
        assertThat(RequestMetadata.ofTrace(null).addTo(Caller.SERVER)).isEqualTo(Caller.SERVER);
    }
}
