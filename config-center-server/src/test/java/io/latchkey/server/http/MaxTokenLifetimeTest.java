package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers that let no new token live for ever. */
class MaxTokenLifetimeTest extends AuthenticatedServerTestBase {
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    @Override
    Map<Setting<?>, String> settings() {
        return Map.of(Settings.HTTP_TOKEN_DAYS_MAX, "60");
    }

    private HttpResponse<String> make(JsonObject wish) {
        return post("/api/v1/access/tokens", wish.put("name", "app"), admin);
    }

    private static JsonObject viewer() {
        return new JsonObject().put("roles", new JsonArray(List.of("viewer")));
    }

    private static long life(HttpResponse<String> made) {
        assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
        return json(made).getLong("expiresMs") - json(made).getLong("madeMs");
    }

    @Test
    @Tag("access-56")
    void nobody_makes_a_token_that_lives_longer() {
        assertThat(life(make(viewer()))).isEqualTo(60 * DAY_MS);
        assertThat(life(make(viewer().put("expiresInMs", 60 * DAY_MS)))).isEqualTo(60 * DAY_MS);
        for (JsonObject wish : List.of(viewer().put("expiresInMs", 61 * DAY_MS), viewer().put("neverExpires", true))) {
            HttpResponse<String> refused = make(wish);
            assertThat(refused.statusCode()).isEqualTo(409);
            assertThat(json(refused).getString("detail")).contains("must not exceed 60 days", "http.tokenDaysMax");
        }
    }

    /** The command asks for the same time everywhere. */
    @Test
    void a_login_is_cut() {
        JsonObject login = new JsonObject().put("personal", true).put("expiresInMs", 90 * DAY_MS);
        assertThat(life(make(login))).isEqualTo(60 * DAY_MS);
    }
}
