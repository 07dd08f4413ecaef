package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.OpenApiDocument.Operation;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Sends each {@code x-example} of openapi.yaml to a server, and compares the response with the documented one. */
class OpenApiExamplesTest {
    /** The examples build on each other in this order. */
    private static final List<String> ORDER = List.of("""
            getReady createNamespace putKey getKey putValue getHistory rollbackKey listNamespaces listKeys listValues
            publishRelease undoRelease startGrayRelease promoteGrayRelease deleteKey startRollout
            openLease acquireLock keepLeaseAlive releaseLock endLease putRole makeToken
            """.split("\\s+"));

    /** The fields whose values differ between runs. */
    private static final Set<String> GENERATED =
            Set.of("zxid", "timeMs", "sinceMs", "expiresMs", "id", "lease", "session", "token");

    private static final String ADMIN_KEY = "the admin key of this test";
    private static final String ANN = AuthenticatedServerTestBase.basic("ann", AuthenticatedServerTestBase.PASSWORD);

    /** Maps documented values, such as a lease ID, to those of this run. */
    private final Map<String, String> generated = new HashMap<>();

    @Test
    void each_example_gets_its_documented_response() {
        Map<String, Operation> examples = OpenApiDocument.operations().stream()
                .filter(operation -> operation.definition().containsKey("x-example"))
                .collect(Collectors.toMap(operation -> operation.definition().getString("operationId"), each -> each));
        assertThat(ORDER).containsExactlyInAnyOrderElementsOf(examples.keySet());

        try (HttpTestServer server = new HttpTestServer(Map.of(Settings.HTTP_ADMIN_KEY, ADMIN_KEY))) {
            HttpResponse<String> created = server.put(
                    "/api/v1/access/users/ann",
                    AuthenticatedServerTestBase.user("admin").encode(),
                    "Content-Type",
                    "application/json",
                    "Authorization",
                    "Bearer " + ADMIN_KEY);
            assertThat(created.statusCode()).isEqualTo(200);
            for (String id : ORDER) {
                run(server, id, examples.get(id));
            }
        }
    }

    private void run(HttpTestServer server, String id, Operation operation) {
        JsonObject example = operation.definition().getJsonObject("x-example");
        assertThat(example.getString("url")).matches(operation.path().replaceAll("\\{\\w+}", ".+") + "(\\?.*)?");
        HttpRequest.Builder request = server.request(substitute(example.getString("url")))
                .header("Authorization", ANN)
                .method(operation.method(), BodyPublishers.ofString(substitute(example.getString("body", ""))));
        example.getJsonObject("headers", new JsonObject())
                .forEach(header -> request.header(header.getKey(), (String) header.getValue()));

        HttpResponse<String> response = server.send(request);

        String context = id + " returned " + response.body();
        assertThat(response.statusCode()).as(context).isEqualTo(example.getInteger("status"));
        if (example.containsKey("response")) {
            compare(context, "", new JsonObject(example.getString("response")), json(response));
        }
    }

    private String substitute(String documented) {
        String text = documented;
        for (Map.Entry<String, String> value : generated.entrySet()) {
            text = text.replace(value.getKey(), value.getValue());
        }
        return text;
    }

    /** An example can omit fields. */
    private void compare(String context, String field, Object documented, Object actual) {
        assertThat(actual).as("'%s' when %s", field, context).isInstanceOf(documented.getClass());
        if (documented instanceof JsonObject object) {
            object.forEach(each ->
                    compare(context, each.getKey(), each.getValue(), ((JsonObject) actual).getValue(each.getKey())));
        } else if (documented instanceof JsonArray array) {
            assertThat((JsonArray) actual).as("'%s' when %s", field, context).hasSameSizeAs(array);
            for (int i = 0; i < array.size(); i++) {
                compare(context, field, array.getValue(i), ((JsonArray) actual).getValue(i));
            }
        } else if (GENERATED.contains(field)) {
            generated.put(documented.toString(), actual.toString());
        } else {
            assertThat(actual).as("'%s' when %s", field, context).isEqualTo(documented);
        }
    }
}
