package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.peer.PeerStatus;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerStatusEncodingTest {
    private static final ServerStatus LEADER =
            new ServerStatus(Role.LEADING, true, 1, 0, 0, 6, false, 1, false, Map.of(), 1, Map.of(), false);

    @Test
    void status_round_trips_within_the_size_limit() {
        ServerStatus status = new ServerStatus(
                Role.FOLLOWING,
                true,
                7,
                Long.MAX_VALUE,
                Long.MAX_VALUE - 1,
                3,
                true,
                Long.MAX_VALUE - 2,
                false,
                null,
                0,
                Map.of(),
                true);
        byte[] bytes = status.encode();
        assertThat(bytes).hasSizeLessThan(PeerStatus.BYTES_MAX);
        assertThat(ServerStatus.decode(bytes)).isEqualTo(status);
    }

    @Test
    void leader_status_with_replication_lags_round_trips_within_the_size_limit() {
        Map<Integer, ReplicationLag> lags = new TreeMap<>();
        for (int id = 1; id <= 50; id++) {
            lags.put(id, new ReplicationLag(Long.MAX_VALUE, Long.MAX_VALUE));
        }
        ServerStatus status =
                new ServerStatus(Role.LEADING, true, 7, 1, 1, 2, false, 1, true, lags, 0, Map.of(), false);
        byte[] bytes = status.encode();
        assertThat(bytes).hasSizeLessThan(PeerStatus.BYTES_MAX);
        assertThat(ServerStatus.decode(bytes)).isEqualTo(status);
    }

    @Test
    void follower_takes_its_replication_lag_from_the_leaders_status() {
        ServerState state = new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 7, 2);
        EngineStatus own = EngineStatus.unmeasured(state, 0, List.of(), DiskStatus.UNKNOWN, PastDivergences.NONE, null);
        ClusterStatus cluster = new ClusterStatus(() -> own);
        assertThat(cluster.lags(own)).isNull();
        assertThat(cluster.lag(own)).isEqualTo(ReplicationLag.NONE);
        ReplicationLag lag = new ReplicationLag(5_000, 12);
        ServerStatus leader =
                new ServerStatus(Role.LEADING, true, 7, 1, 1, 2, false, 0, false, Map.of(1, lag), 0, Map.of(), false);
        cluster.onStatus(2, leader.encode());
        assertThat(cluster.lag(own)).isEqualTo(lag);
        cluster.onLinkDown(2);
        assertThat(cluster.lag(own)).isEqualTo(ReplicationLag.NONE);
    }

    @Test
    void a_linked_peer_is_forgotten_while_it_reports_nothing() {
        ServerState state = new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 7, 2);
        EngineStatus own = EngineStatus.unmeasured(state, 0, List.of(), DiskStatus.UNKNOWN, PastDivergences.NONE, null);
        ClusterStatus cluster = new ClusterStatus(() -> own);
        List.of(2, 3, 4).forEach(peer -> cluster.onStatus(peer, LEADER.encode()));
        for (int i = 0; i <= ClusterStatus.SILENT_INTERVALS_MAX; i++) {
            assertThat(cluster.all()).containsOnlyKeys(2, 3, 4);
            cluster.onStatus(4, LEADER.encode());
            cluster.onInterval();
        }
        assertThat(cluster.all()).as("the leader, and the peer that reports").containsOnlyKeys(2, 4);
        cluster.onStatus(3, LEADER.encode());
        cluster.onInterval();
        assertThat(cluster.all()).containsOnlyKeys(2, 3, 4);
    }

    @Test
    void unknown_fields_from_a_newer_release_are_ignored() {
        JsonObject newer = new JsonObject(Buffer.buffer(LEADER.encode())).put("weather", "fine");
        assertThat(ServerStatus.decode(newer.toBuffer().getBytes())).isEqualTo(LEADER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "[]", "{}", "{\"role\":\"KING\"}", "{\"role\":\"LEADING\",\"epoch\":\"x\"}"})
    void malformed_status_decodes_to_null(String text) {
        assertThat(ServerStatus.decode(text.getBytes(StandardCharsets.UTF_8))).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"serving", "featureLevel", "clockMs", "dataBytesMax", "memberLimits"})
    void status_without_a_value_for_a_field_decodes_to_null(String field) {
        JsonObject json = new JsonObject(Buffer.buffer(LEADER.encode())).putNull(field);
        assertThat(ServerStatus.decode(json.toBuffer().getBytes())).isNull();
        json.remove(field);
        assertThat(ServerStatus.decode(json.toBuffer().getBytes())).isNull();
    }
}
