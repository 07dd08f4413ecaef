package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMetadataTest {
    @Test
    void metadata_encoding_is_compatible_with_released_leaders() {
        RequestMetadata metadata =
                new RequestMetadata("192.0.2.1", "http", "UI", "cli", "00-1", "CHANGE 0 -1 true", 42);

        Caller caller = metadata.addTo(new Caller(List.of(new Id("latchkey", "ann")), true));

        assertThat(caller.ids())
                .containsExactly(
                        new Id("latchkey", "ann"),
                        new Id("latchkey-from", "192.0.2.1"),
                        new Id("latchkey-door", "http"),
                        new Id("latchkey-way", "UI"),
                        new Id("latchkey-says", "cli"),
                        new Id("latchkey-trace", "00-1"),
                        new Id("latchkey-release", "CHANGE 0 -1 true"),
                        new Id("latchkey-looked-at", "42"));
        assertThat(RequestMetadata.of(caller)).isEqualTo(metadata);
    }

    @Test
    void absent_metadata_adds_no_ids_to_the_caller() {
        assertThat(RequestMetadata.ofTrace(null).addTo(Caller.SERVER)).isEqualTo(Caller.SERVER);
    }
}
