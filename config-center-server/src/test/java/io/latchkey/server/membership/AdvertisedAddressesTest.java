package io.latchkey.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients that read their server list from the configuration must not be directed to a single server or to their own
 * host.
 */
class AdvertisedAddressesTest {
    private static final String FIRST = "server.1=a.example:2888:3888:participant;2181";

    private static List<String> read(String... servers) {
        String text = String.join("\n", servers) + "\nversion=10000002a";
        return new String(
                        ClusterMembers.ClientAddresses.stripIfIncomplete(text.getBytes(StandardCharsets.UTF_8)),
                        StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server.2=b.example:2888:3888:participant;2181",
                "server.2=b.example:2888:3888:observer;0.0.0.0:2181",
                "server.2=localhost:2888:3888:participant;b.example:2181",
                "server.2=127.0.0.1:2889:3889:participant;127.0.0.1:2182",
                "server.2=localhost:2889:3889:participant;2182",
                "server.2=b.example:2888:3888:observer;[::1]:2181",
                "server.2=[2001:db8::2]:2888:3888:participant;[::]:2181",
            })
    void client_addresses_are_unchanged_if_every_member_has_one(String second) {
        assertThat(read(FIRST, second)).containsExactly(FIRST, second, "version=10000002a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server.2=b.example:2888:3888:participant",
                "server.2=localhost:1:1001:participant;2181",
                "server.2=localhost:1:1001:participant;0.0.0.0:2181",
            })
    void all_client_addresses_are_stripped_if_one_is_missing_or_a_placeholder(String second) {
        assertThat(read(FIRST, second))
                .containsExactly(
                        "server.1=a.example:2888:3888:participant", second.replaceAll(";.*", ""), "version=10000002a");
    }
}
