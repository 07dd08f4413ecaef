package io.latchkey.server.zk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import io.latchkey.server.ThreeServerTestBase;
import io.latchkey.server.security.account.SessionBinding;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Objects;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A session outlasts a token's previous secret exactly if it has presented a newer one. */
@Tag("e2e")
class SessionRotationTest extends ThreeServerTestBase {
    private static final int SESSION_MS = 40_000;

    private static String path(JsonObject token) {
        return ACCESS + "tokens/" + token.getString("id");
    }

    private JsonObject rotate(JsonObject token) {
        HttpResponse<String> response =
                send(1, "POST", path(token) + "/rotate", "{}", "Authorization", ADMIN_KEY_HEADER);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json(response);
    }

    private void endOverlap(JsonObject token) {
        assertThat(status(1, "DELETE", path(token) + "/overlap", ADMIN_KEY_HEADER))
                .isEqualTo(204);
    }

    private JsonObject overlap(JsonObject token) {
        return json(get(1, ACCESS + "tokens", ADMIN_KEY_HEADER)).getJsonArray("tokens").stream()
                .map(JsonObject.class::cast)
                .filter(each -> each.getString("id").equals(token.getString("id")))
                .findFirst()
                .orElseThrow()
                .getJsonObject("overlap");
    }

    private static void present(RawClient client, JsonObject token) throws IOException {
        AuthPacket packet =
                new AuthPacket(0, "latchkey", token.getString("token").getBytes(UTF_8));
        assertThat(client.call(OpCode.AUTH, packet).err()).isZero();
    }

    private static boolean resume(RawClient client, ConnectResponse session) throws IOException {
        return client.connect(session.getSessionId(), session.getPasswd(), SESSION_MS)
                        .getTimeOut()
                > 0;
    }

    @Test
    void a_session_survives_many_rotations_reconnections_and_a_leader_change() throws Exception {
        JsonObject token = token("moving", "lock shop/");
        ConnectResponse session;
        try (RawClient client = new RawClient(clientPort(2))) {
            session = client.connect(0, new byte[16], SESSION_MS);
            present(client, token);
            for (int i = 0; i <= SessionBinding.CREDENTIALS_MAX; i++) {
                present(client, rotate(token));
                endOverlap(token);
            }
        }
        int leader = leader();
        stop(leader);
        start(leader);
        for (int id : ALL) {
            until("server " + id + " is ready", () -> status(id, "GET", "/readyz", ADMIN_KEY_HEADER) == 200);
        }
        for (int i = 0; i <= SessionBinding.CREDENTIALS_MAX; i++) {
            try (RawClient client = new RawClient(clientPort(1 + i % 3))) {
                assertThat(resume(client, session)).isTrue();
                present(client, rotate(token));
                endOverlap(token);
                client.send(OpCode.PING);
                assertThat(client.read().err()).isZero();
            }
        }
    }

    @Test
    void a_session_with_only_the_previous_secret_is_listed_and_ends_with_it() throws Exception {
        JsonObject token = token("staying", "lock shop/");
        try (RawClient client = new RawClient(clientPort(2))) {
            ConnectResponse session = client.connect(0, new byte[16], SESSION_MS);
            present(client, token);
            JsonObject next = rotate(token);
            assertThat(overlap(token).getInteger("sessions")).isOne();
            until(
                    "the open connection is reported",
                    () -> Objects.requireNonNullElse(overlap(token).getLong("lastUsedMs"), 0L)
                            > next.getLong("rotatedMs"));

            endOverlap(token);

            client.expectClosed();
            try (RawClient again = new RawClient(clientPort(3))) {
                assertThat(resume(again, session)).isFalse();
            }
        }
    }

    @Test
    void a_request_with_the_previous_secret_is_visible_on_other_servers() throws Exception {
        JsonObject token = token("reading", "read orders");
        JsonObject next = rotate(token);
        assertThat(status(3, "GET", KEYS + "first", "Bearer " + next.getString("token")))
                .isEqualTo(200);
        until("the previous secret is unused", () -> !overlap(token).getBoolean("inUse"));
        assertThat(overlap(token).getLong("lastUsedMs")).isNull();

        assertThat(status(3, "GET", KEYS + "first", "Bearer " + token.getString("token")))
                .isEqualTo(200);

        until("the previous secret is in use", () -> overlap(token).getBoolean("inUse"));
    }
}
