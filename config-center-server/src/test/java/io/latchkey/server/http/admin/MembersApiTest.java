package io.latchkey.server.http.admin;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Membership of a single-server cluster, which can reconfigure without other servers. The integration tests cover
 * larger clusters.
 */
class MembersApiTest {
    private static final String MEMBERS = "/api/v1/cluster/members";
    private static final JsonObject ONE =
            new JsonObject().put("serverId", 1).put("address", "a.example:2888").put("clients", "2181");

    private HttpTestServer server;

    @BeforeEach
    void start() {
        server = new HttpTestServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> set(JsonObject... members) {
        JsonObject body = new JsonObject().put("members", new JsonArray(List.of(members)));
        return server.put(MEMBERS, body.encode(), "Content-Type", "application/json");
    }

    private static JsonObject observer(int id) {
        return new JsonObject()
                .put("serverId", id)
                .put("address", "b.example:" + id)
                .put("kind", "OBSERVER");
    }

    @Test
    void initial_membership_is_the_startup_configuration_at_version_0() {
        HttpResponse<String> response = server.get(MEMBERS + "?consistency=linearizable");
        assertThat(response.headers().firstValue("ETag")).contains("\"0\"");
        JsonObject members = json(response);
        assertThat(members.getInteger("version")).isZero();
        assertThat(members.getBoolean("changing")).isFalse();
        assertThat(members.getJsonArray("members")).hasSize(1);
    }

    @Test
    void membership_change_responds_after_it_is_committed() {
        JsonObject members = json(set(ONE, observer(7)));
        assertThat(members.getBoolean("changing")).isFalse();
        assertThat(members.getInteger("version")).isEqualTo(2);
        JsonObject first = members.getJsonArray("members").getJsonObject(0);
        assertThat(first.getString("address")).isEqualTo("a.example:2888");
        assertThat(first.getString("clients")).isEqualTo("2181");
        JsonObject second = members.getJsonArray("members").getJsonObject(1);
        assertThat(second.getString("kind")).isEqualTo("OBSERVER");
        assertThat(second.getString("state")).isEqualTo("down");
        assertThat(new String(server.tree().node("/zookeeper/config").data(), StandardCharsets.UTF_8))
                .startsWith("server.1=a.example:2888:3888:participant;2181\n"
                        + "server.7=b.example:7:1007:observer\nversion=");
    }

    @Test
    void single_member_can_be_added_and_removed() {
        set(ONE);
        JsonObject body = new JsonObject().put("address", "c.example:2888").put("kind", "OBSERVER");
        assertThat(json(server.put(MEMBERS + "/9", body.encode(), "Content-Type", "application/json"))
                        .getJsonArray("members"))
                .hasSize(2);
        assertThat(json(server.delete(MEMBERS + "/9")).getJsonArray("members")).hasSize(1);
        HttpResponse<String> again = server.delete(MEMBERS + "/9");
        assertProblem(again, 404, "not-found", "server 9", "[1]");
    }

    @Test
    void several_members_are_added_and_removed_in_one_change() {
        set(ONE, observer(7), observer(8));
        JsonObject change = new JsonObject()
                .put("add", new JsonArray().add(observer(9)))
                .put("remove", new JsonArray().add(7).add(8));
        JsonArray members = json(server.post(MEMBERS, change)).getJsonArray("members");
        assertThat(members).hasSize(2);
        assertThat(members.getJsonObject(1).getInteger("serverId")).isEqualTo(9);
    }

    @Test
    void membership_change_with_a_stale_if_match_gets_412() {
        set(ONE);
        HttpResponse<String> late = server.delete(MEMBERS + "/1", "If-Match", "\"0\"");
        assertThat(late.statusCode()).isEqualTo(412);
        assertThat(json(late).getInteger("version")).isEqualTo(2);
        assertThat(server.put(
                                MEMBERS + "/5",
                                "{\"address\": \"e:1\", \"kind\": \"OBSERVER\"}",
                                "Content-Type",
                                "application/json",
                                "If-Match",
                                "\"2\"")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void adding_a_voter_that_is_not_running_gets_409() {
        set(ONE);
        HttpResponse<String> rejected = server.post(
                MEMBERS,
                new JsonObject()
                        .put(
                                "add",
                                new JsonArray()
                                        .add(new JsonObject().put("serverId", 4).put("address", "d.example:2888"))));
        assertProblem(rejected, 409, "members-not-ready", "server 4");
        assertThat(json(server.get(MEMBERS)).getJsonArray("members")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{} | must contain servers in \"add\"",
                "{\"remove\": [1]} | at least one voting server",
                "{\"remove\": [0]} | must be a number from 1 to 254",
                "{\"remove\": 1} | must be an array",
                "{\"remvoe\": [1]} | unknown field \"remvoe\"",
                "{\"add\": [1]} | add[0] must be an object",
                "{\"add\": [{\"serverId\": 2}]} | \"address\" is required",
                "{\"add\": [{\"serverId\": 2, \"address\": \"x\"}]} | must be host:port",
                "{\"add\": [{\"serverId\": 2, \"address\": \"0.0.0.0:1\"}]} | wildcard address",
                "{\"add\": [{\"serverId\": 2, \"address\": \"a.example:2888\"}]} | must not share the address a.example:2888",
                "{\"add\": [{\"serverId\": 2, \"address\": \"x:1\", \"weight\": -1}]} | weight must be between 0 and 1000",
                "{\"add\": [{\"serverId\": 2, \"address\": \"x:1\", \"kind\": \"JUDGE\"}]} | one of VOTER, OBSERVER",
                "{\"add\": [{\"serverId\": 2, \"address\": \"x:1\", \"port\": 3}]} | unknown field \"port\"",
            })
    void invalid_membership_change_gets_400_with_the_rule(String body, String detail) {
        set(ONE);
        HttpResponse<String> rejected = server.post(MEMBERS, new JsonObject(body));
        assertThat(rejected.statusCode()).isEqualTo(400);
        assertThat(json(rejected).getString("detail")).contains(detail);
    }

    @Test
    void leadership_transfer_requires_an_eligible_member() {
        assertThat(json(server.post("/api/v1/cluster/leader", new JsonObject().put("serverId", 1)))
                        .getInteger("leader"))
                .isEqualTo(1);
        HttpResponse<String> rejected = server.post("/api/v1/cluster/leader", new JsonObject().put("serverId", 2));
        assertProblem(rejected, 409, "conflict", "server 2", "[1]");
        assertProblem(server.post("/api/v1/cluster/leader", new JsonObject()), 409, "conflict", "only member");
    }

    /** Makes this server the leader of a cluster with an observer that is down, and returns its peer port. */
    private int addObserver() {
        int port = Ports.free();
        HttpResponse<String> response = set(
                ONE.copy().put("address", "127.0.0.1:" + port + ":3888"),
                observer(7).put("address", "127.0.0.1:" + Ports.free()));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return port;
    }

    @Test
    void admin_server_commands_report_the_leader_and_only_the_voters_of_a_cluster() {
        String peers = "127.0.0.1:" + addObserver();

        assertThat(json(server.get("/commands/leader")).getMap())
                .containsEntry("is_leader", true)
                .containsEntry("leader_id", 1)
                .containsEntry("leader_ip", "127.0.0.1");
        JsonObject voters = json(server.get("/commands/voting_view")).getJsonObject("current_config");
        assertThat(voters.fieldNames()).containsExactly("1");
        assertThat(voters.getJsonObject("1").getJsonArray("server_addresses")).containsExactly(peers);
        assertThat(json(server.get("/commands/zabstate")).getMap())
                .containsEntry("myid", 1)
                .containsEntry("voting", true)
                .containsEntry("quorum_address", peers)
                .containsEntry("election_address", "127.0.0.1:3888")
                .containsEntry("zabstate", "broadcast");
    }

    @Test
    void leadership_is_not_transferred_to_an_observer() {
        addObserver();
        String leader = "/api/v1/cluster/leader";

        assertProblem(server.post(leader, new JsonObject().put("serverId", 7)), 409, "conflict", "not a voter");
        assertProblem(server.post(leader, new JsonObject()), 409, "conflict", "no other voting server");
    }
}
