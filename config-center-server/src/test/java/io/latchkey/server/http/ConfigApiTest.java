package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.bytes;
import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigApiTest {
    private static final String NS = "/api/v1/namespaces/";
    private static final String APP = NS + "app";
    private static final String KEY = APP + "/keys/";

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer(Map.of(Settings.CLIENT_ENFORCE_QUOTA, "true"));
        server.namespace("app");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void problem(HttpResponse<String> response, int status, String... words) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
        JsonObject problem = json(response);
        assertThat(problem.getInteger("status")).isEqualTo(status);
        assertThat(problem.getString("type")).startsWith("urn:latchkey:problem:");
        assertThat(problem.getString("title")).isNotBlank();
        assertThat(List.of(words))
                .allSatisfy(word -> assertThat(problem.getString("detail")).contains(word));
    }

    private static String tag(HttpResponse<String> response) {
        return response.headers().firstValue("ETag").orElse("");
    }

    @Test
    void a_value_comes_back_with_who_when_why_and_which_version() {
        HttpResponse<String> put = server.put(
                KEY + "pool.max", "20", "Latchkey-Author", "Ann%20%E4%B8%AD", "Latchkey-Comment", "more%0Aroom");
        assertThat(put.statusCode()).isEqualTo(201);
        assertThat(tag(put)).isEqualTo("\"1\"");
        assertThat(json(put).fieldNames())
                .containsExactlyInAnyOrder(
                        "namespace", "key", "version", "kind", "author", "comment", "timeMs", "zxid", "changed");

        HttpResponse<String> got = server.get(KEY + "pool.max");
        assertThat(got.statusCode()).isEqualTo(200);
        assertThat(tag(got)).isEqualTo("\"1\"");
        JsonObject value = json(got);
        assertThat(value.getString("value")).isEqualTo("20");
        assertThat(value.getString("encoding")).isEqualTo("utf-8");
        assertThat(value.getString("author")).isEqualTo("Ann 中");
        assertThat(value.getString("comment")).isEqualTo("more\nroom");
        assertThat(value.getLong("timeMs")).isPositive();
        assertThat(value.getString("kind")).isEqualTo("PUT");

        HttpResponse<String> unchanged =
                server.send(server.request(KEY + "pool.max").header("If-None-Match", "\"1\""));
        assertThat(unchanged.statusCode()).isEqualTo(304);
        assertThat(unchanged.body()).isEmpty();
        assertThat(json(server.put(KEY + "pool.max", "30")).getBoolean("changed"))
                .isTrue();
        HttpResponse<String> same = server.put(KEY + "pool.max", "30");
        assertThat(same.statusCode()).isEqualTo(200);
        assertThat(json(same).getBoolean("changed")).isFalse();
        assertThat(server.send(server.request(KEY + "pool.max").header("If-None-Match", "\"1\""))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void conditions_are_held_against_the_version_that_is_there() {
        String key = KEY + "conditional";
        problem(server.put(key, "x", "If-Match", "\"1\""), 412, "does not exist");
        problem(server.put(key, "x", "If-Match", "*"), 412, "does not exist");
        assertThat(server.put(key, "1", "If-None-Match", "*").statusCode()).isEqualTo(201);
        HttpResponse<String> taken = server.put(key, "1", "If-None-Match", "*");
        problem(taken, 412, "is at version 1");
        assertThat(json(taken).getInteger("version")).isEqualTo(1);
        assertThat(tag(server.put(key, "2", "If-Match", "\"1\""))).isEqualTo("\"2\"");
        assertThat(tag(server.put(key, "3", "If-Match", "*"))).isEqualTo("\"3\"");
        problem(server.put(key, "4", "If-Match", "\"2\""), 412, "is at version 3");
        problem(server.delete(key, "If-Match", "\"2\""), 412, "is at version 3");
        HttpResponse<String> deleted = server.delete(key, "If-Match", "\"3\"");
        assertThat(deleted.statusCode()).isEqualTo(200);
        assertThat(json(deleted).getInteger("version")).isEqualTo(4);
        assertThat(json(deleted).getString("kind")).isEqualTo("DELETE");
        problem(server.delete(key, "If-Match", "\"4\""), 404, "key 'conditional' not found");
        problem(server.put(key, "x", "If-Match", "\"4\""), 412, "does not exist");
        assertThat(tag(server.put(key, "5", "If-None-Match", "*"))).isEqualTo("\"5\"");
    }

    @ParameterizedTest
    @CsvSource({"If-Match, 5", "If-Match, '\"1\", 2'", "If-None-Match, '\"5\"'"})
    void conditions_of_another_form_are_refused(String header, String text) {
        problem(server.put(KEY + "formal", "x", header, text), 400, header);
        problem(server.put(KEY + "formal", "x", "If-Match", "\"1\"", "If-None-Match", "*"), 400, "mutually exclusive");
    }

    /** As another server or a proxy makes them. */
    @ParameterizedTest
    @ValueSource(strings = {"\"abc\"", "\"\"", "\"1-gzip\"", "W/\"a,b\" , \"2\"", "\"12345678901\""})
    void a_tag_that_no_key_has_matches_nothing(String tag) {
        server.put(KEY + "tagged", "x");
        problem(server.put(KEY + "tagged", "y", "If-Match", tag), 412, "is at version 1");
    }

    @Test
    void caches_are_told_that_a_key_has_two_forms() {
        server.put(KEY + "forms", "x");
        for (String accepted : List.of("application/json", "text/plain")) {
            HttpResponse<String> whole =
                    server.send(server.request(KEY + "forms").header("Accept", accepted));
            HttpResponse<String> known =
                    server.send(server.request(KEY + "forms").headers("Accept", accepted, "If-None-Match", tag(whole)));
            assertThat(known.statusCode()).isEqualTo(304);
            assertThat(List.of(whole, known))
                    .allSatisfy(answer ->
                            assertThat(answer.headers().firstValue("Vary")).contains("Accept"));
        }
    }

    @Test
    void the_first_key_makes_its_namespace() {
        assertThat(server.put(NS + "fresh/keys/db/url", "v").statusCode()).isEqualTo(201);
        assertThat(server.get("/api/v1/namespaces").body()).contains("\"fresh\"");
        assertThat(json(server.get(NS + "fresh/keys/db/url")).getInteger("version"))
                .isEqualTo(1);
    }

    @Test
    void deleted_keys_are_listed_until_they_are_back() {
        String keys = NS + "lost/keys/";
        for (String key : List.of("db/url", "a:b~c", "kept")) {
            server.put(keys + key, "v");
        }
        server.delete(keys + "db/url", "Latchkey-Author", "ann");
        server.delete(keys + "a:b~c");
        JsonArray deleted = json(server.get(NS + "lost/deleted")).getJsonArray("keys");
        assertThat(deleted.stream().map(key -> ((JsonObject) key).getString("key")))
                .containsExactly("a:b~c", "db/url");
        assertThat(deleted.getJsonObject(1).getString("author")).isEqualTo("ann");
        assertThat(deleted.getJsonObject(1).getInteger("version")).isEqualTo(2);
        assertThat(json(server.get(NS + "lost/deleted?limit=1")).getJsonArray("keys"))
                .hasSize(1);

        problem(server.get(keys + "db/url"), 404, "deleted in version 2", "rollback to version 1");
        assertThat(server.post(NS + "lost/rollback/db/url", new JsonObject().put("version", 1))
                        .statusCode())
                .isEqualTo(201);
        assertThat(json(server.get(NS + "lost/deleted")).getJsonArray("keys")).hasSize(1);
        problem(server.get(NS + "none/deleted"), 404, "namespace 'none' not found");

        server.delete(keys + "db/url");
        server.delete(keys + "kept");
        assertThat(server.delete(NS + "lost").statusCode()).isEqualTo(204);
        assertThat(json(server.get(NS + "lost/deleted")).getJsonArray("keys")).hasSize(3);
        assertThat(server.post(NS + "lost/rollback/kept", new JsonObject().put("version", 1))
                        .statusCode())
                .as("with its namespace")
                .isEqualTo(201);
    }

    @Test
    void what_is_not_there_is_said_to_be_missing() {
        problem(server.get(KEY + "none"), 404, "key 'none' not found in namespace 'app'");
        problem(server.get(NS + "none/keys/x"), 404, "namespace 'none' not found");
        problem(server.get(NS + "none/keys"), 404, "namespace 'none' not found");
        problem(server.put(NS + "none/keys/x", "v", "If-Match", "\"1\""), 412, "does not exist");
        problem(server.get(NS + "none/keys"), 404, "namespace 'none' not found");
        problem(server.delete(KEY + "none"), 404, "key 'none' not found");
        problem(server.get(APP + "/history/none"), 404, "key 'none' not found");
        problem(server.delete(NS + "none"), 404, "namespace 'none' not found");
        problem(server.post(APP + "/rollback/none", new JsonObject().put("version", 1)), 404, "version 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a b",
                "ключ",
                "中文/键",
                "100%",
                "a+b",
                "a&b=c",
                "q?x",
                "h#x",
                "a;b",
                "dots...",
                "~t:i/l:d~e",
                "a/b/c/d/e",
                "\"q\"",
                "<x>"
            })
    void names_may_have_any_characters(String key) {
        List<String> levels =
                Stream.of(key.split("/")).map(ConfigApiTest::encoded).toList();
        String path = String.join("/", levels);
        assertThat(server.put(KEY + path, key).statusCode()).isIn(200, 201);
        JsonObject got = json(server.get(KEY + path));
        assertThat(got.getString("key")).isEqualTo(key);
        assertThat(got.getString("value")).isEqualTo(key);
        assertThat(json(server.get(APP + "/history/" + path)).getJsonArray("revisions"))
                .isNotEmpty();
        assertThat(keys("app")).contains(key);
    }

    private static String encoded(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte b : bytes(text)) {
            encoded.append('%').append(String.format("%02X", b & 0xff));
        }
        return encoded.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a%2F",
                "%2Fa",
                "a%2F..%2Fb",
                "a//b",
                "a/",
                "/a",
                "%2e%2e/x",
                "%2e",
                "a/%2E%2E",
                "%00",
                "a%0Ab",
                "%ff",
                "%C3%28",
                "%ed%a0%80"
            })
    void names_that_are_none_are_refused(String path) {
        HttpResponse<String> put = server.put(KEY + path, "x");
        assertThat(put.statusCode()).as(put.body()).isIn(400, 404, 405);
        assertThat(json(put).getString("detail")).isNotBlank();
    }

    @Test
    void malformed_addresses_are_refused() {
        for (String path : List.of(NS + "%2Fx", NS + "%2e%2e", NS + "%00")) {
            HttpResponse<String> put = server.put(path, "");
            assertThat(put.statusCode()).as(path + put.body()).isIn(400, 404, 405);
        }
        problem(server.get(KEY + "x?consistency=strong"), 400, "local or linearizable");
        problem(server.get(KEY + "x?consistancy=local"), 400, "consistancy", "consistency");
        problem(server.get(APP + "/keys?limit=0"), 400, "limit", "1 to 1000");
        problem(server.get(APP + "/keys?limit=x"), 400, "limit");
        problem(server.get(APP + "/history/x?version=-1"), 400, "version");
        problem(server.put(KEY + "x", "v", "Latchkey-Author", "%zz"), 400, "Latchkey-Author", "percent-encoded");
        problem(server.put(KEY + "x", "v", "Latchkey-Author", "a".repeat(201)), 400, "author", "200");
        problem(server.put(KEY + "x", "v", "Latchkey-Comment", "a".repeat(2_001)), 400, "comment", "2000");
    }

    private static List<String> keys(String namespace) {
        List<String> keys = new ArrayList<>();
        String after = "";
        while (true) {
            JsonObject page = json(server.get(NS + namespace + "/keys?limit=1000&after=" + encoded(after)));
            JsonArray array = page.getJsonArray("keys");
            IntStream.range(0, array.size()).mapToObj(array::getJsonObject).forEach(k -> keys.add(k.getString("key")));
            after = page.getString("next");
            if (after == null) {
                return keys;
            }
        }
    }

    @Test
    void keys_are_listed_in_order_page_by_page() {
        server.namespace("paged");
        List<String> made = List.of("a", "a.b", "a/b", "b", "b/c/d", "c");
        made.forEach(key -> server.publish("paged", key, "v"));
        server.submit(new Request.Create("/config/paged/folder", null, Acl.OPEN, CreateMode.PERSISTENT));
        List<String> seen = new ArrayList<>();
        String after = "";
        int pages = 0;
        do {
            JsonObject page = json(server.get(NS + "paged/keys?limit=2&after=" + encoded(after)));
            JsonArray array = page.getJsonArray("keys");
            for (int i = 0; i < array.size(); i++) {
                seen.add(array.getJsonObject(i).getString("key"));
                assertThat(array.getJsonObject(i).getInteger("version")).isEqualTo(1);
            }
            after = page.getString("next");
            pages++;
        } while (after != null);
        assertThat(seen).isEqualTo(made.stream().sorted().toList());
        assertThat(pages).isEqualTo(3);
        assertThat(json(server.get(NS + "paged/keys?after=zzz")).getJsonArray("keys"))
                .isEmpty();
    }

    @Test
    void namespaces_come_and_go() {
        assertThat(server.put(NS + "temp", "").statusCode()).isEqualTo(201);
        assertThat(server.put(NS + "temp", "").statusCode()).isEqualTo(200);
        problem(server.put(NS + "temp", "", "If-None-Match", "*"), 412, "already exists");
        assertThat(server.get(NS.substring(0, NS.length() - 1)).body()).contains("{\"name\":\"temp\",");
        server.publish("temp", "deep/er/key", "v");
        problem(server.delete(NS + "temp"), 409, "deep/er/key", "delete its keys first");
        server.delete(NS + "temp/keys/deep/er/key");
        assertThat(server.delete(NS + "temp").statusCode()).isEqualTo(204);
        problem(server.get(NS + "temp/keys"), 404, "not found");
        problem(server.delete(NS + "temp"), 404, "not found");
    }

    @Test
    void a_version_tells_of_the_trace_that_made_it() {
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        HttpResponse<String> answer = server.put(KEY + "traced", "one", "traceparent", trace);
        assertThat(answer.headers().firstValue("traceparent")).hasValue(trace);
        assertThat(server.put(KEY + "traced", "two", "traceparent", "00-nonsense")
                        .statusCode())
                .as("a malformed one is ignored")
                .isEqualTo(200);
        JsonArray revisions = json(server.get(APP + "/history/traced")).getJsonArray("revisions");
        assertThat(revisions.getJsonObject(1).getString("traceparent")).isEqualTo(trace);
        assertThat(revisions.getJsonObject(0).containsKey("traceparent")).isFalse();
        assertThat(revisions.getJsonObject(0).getString("author"))
                .isEqualTo(revisions.getJsonObject(1).getString("author"));
    }

    @Test
    void history_and_rollback() {
        String key = "rolled";
        for (String value : List.of("one", "two", "three")) {
            server.publish("app", key, value);
        }
        JsonArray revisions = json(server.get(APP + "/history/" + key)).getJsonArray("revisions");
        assertThat(revisions).hasSize(3);
        assertThat(revisions.getJsonObject(0).getInteger("version")).isEqualTo(3);
        JsonObject first = json(server.get(APP + "/history/" + key + "?version=1"));
        assertThat(first.getString("value")).isEqualTo("one");
        problem(server.get(APP + "/history/" + key + "?version=9"), 404, "version 9");

        JsonObject body =
                new JsonObject().put("version", 1).put("author", "ann").put("comment", "back");
        problem(server.post(APP + "/rollback/" + key, body, "If-Match", "\"2\""), 412, "version 3");
        HttpResponse<String> restored = server.post(APP + "/rollback/" + key, body, "If-Match", "\"3\"");
        assertThat(restored.statusCode()).as(restored.body()).isEqualTo(200);
        JsonObject now = json(server.get(KEY + key));
        assertThat(now.getString("value")).isEqualTo("one");
        assertThat(now.getInteger("version")).isEqualTo(4);
        assertThat(now.getString("kind")).isEqualTo("ROLLBACK");
        assertThat(now.getInteger("restores")).isEqualTo(1);
        assertThat(now.getString("author")).isEqualTo("ann");

        server.delete(KEY + key);
        problem(server.post(APP + "/rollback/" + key, new JsonObject().put("version", 5)), 409, "deletion");
        JsonObject deletion = json(server.get(APP + "/history/" + key + "?version=5"));
        assertThat(deletion.getString("kind")).isEqualTo("DELETE");
        assertThat(deletion.getValue("value")).isNull();
        HttpResponse<String> undeleted = server.post(APP + "/rollback/" + key, body, "If-None-Match", "*");
        assertThat(undeleted.statusCode()).isEqualTo(201);
        assertThat(json(undeleted).getInteger("version")).isEqualTo(6);
    }

    @Test
    void a_rollback_says_what_is_wrong_with_its_body() {
        String path = APP + "/rollback/x";
        problem(server.post(path, new JsonObject()), 400, "version");
        problem(server.post(path, new JsonObject().put("version", "1")), 400, "version");
        problem(server.post(path, new JsonObject().put("version", 0)), 400, "version");
        problem(server.post(path, new JsonObject().put("version", 1).put("author", 7)), 400, "author");
        problem(server.send(server.request(path).POST(BodyPublishers.ofString("{}"))), 415, "application/json");
        problem(
                server.send(server.request(path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString("[1"))),
                400,
                "JSON");
    }

    @Test
    void a_key_may_be_a_folder_too_and_loses_only_its_value() {
        server.publish("app", "both", "value");
        server.publish("app", "both/below", "v");
        assertThat(server.delete(KEY + "both").statusCode()).isEqualTo(200);
        problem(server.get(KEY + "both"), 404, "not found");
        assertThat(json(server.get(KEY + "both/below")).getString("value")).isEqualTo("v");
        problem(server.put(KEY + "both", "x", "If-Match", "*"), 412, "does not exist");
        assertThat(tag(server.put(KEY + "both", "again", "If-None-Match", "*"))).isEqualTo("\"3\"");
        // a folder that never had a value
        server.publish("app", "pure/below", "v");
        assertThat(tag(server.put(KEY + "pure", "first", "If-None-Match", "*"))).isEqualTo("\"1\"");
        problem(server.put(KEY + "pure", "x", "If-None-Match", "*"), 412, "version 1");
    }

    @Test
    void binary_values_travel_in_base64() {
        byte[] binary = new byte[300];
        new Random(1).nextBytes(binary);
        assertThat(server.send(server.request(KEY + "bin")
                                .header("Content-Type", "application/octet-stream")
                                .PUT(BodyPublishers.ofByteArray(binary)))
                        .statusCode())
                .isEqualTo(201);
        JsonObject got = json(server.get(KEY + "bin"));
        assertThat(got.getString("encoding")).isEqualTo("base64");
        assertThat(Base64.getDecoder().decode(got.getString("value"))).isEqualTo(binary);
        assertThat(got.getInteger("bytes")).isEqualTo(300);
        problem(
                server.send(server.request(KEY + "bin")
                        .header("Content-Type", "text/plain")
                        .PUT(BodyPublishers.ofByteArray(binary))),
                400,
                "octet-stream");
    }

    @Test
    void bodies_that_are_no_values_are_refused() {
        for (String type : List.of("application/x-www-form-urlencoded", "multipart/form-data; boundary=x")) {
            problem(server.put(KEY + "form", "a=b", "Content-Type", type), 415, "text/plain");
        }
        problem(server.put(KEY + "form", "x", "Content-Type", "text/plain; charset=gbk"), 415, "UTF-8");
        problem(server.put(KEY + "form", "x", "Content-Encoding", "gzip"), 415, "Content-Encoding");
        problem(server.get(KEY + "form"), 404);
        assertThat(server.put(KEY + "json", "{}", "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(201);
        assertThat(server.put(KEY + "empty", "").statusCode()).isEqualTo(201);
        assertThat(json(server.get(KEY + "empty")).getString("value")).isEmpty();
    }

    @Test
    void a_value_has_a_million_bytes_at_most() {
        String million = "ä".repeat(500_000);
        assertThat(server.put(KEY + "large", million).statusCode()).isEqualTo(201);
        assertThat(json(server.get(KEY + "large")).getString("value")).isEqualTo(million);
        problem(server.put(KEY + "large", million + "x"), 413, "1000000");
        byte[] ten = new byte[10_000_000];
        Arrays.fill(ten, (byte) 'x');
        problem(server.send(server.request(KEY + "large").PUT(BodyPublishers.ofByteArray(ten))), 413, "1000000");
        assertThat(json(server.get(KEY + "large")).getInteger("version")).isEqualTo(1);
    }

    @Test
    void a_write_by_a_plain_client_is_a_version_like_any_other() {
        server.submit(new Request.OpenSession(0x77, new byte[16], 600_000));
        Result created =
                server.submit(new Request.Create("/config/app/plain", bytes("zk"), Acl.OPEN, CreateMode.PERSISTENT));
        assertThat(created).isInstanceOf(Result.Created.class);
        server.publish("app", "plain", "api");
        server.submit(new Request.SetData("/config/app/plain", bytes("zk again"), 1));
        JsonObject got = json(server.get(KEY + "plain?consistency=linearizable"));
        assertThat(got.getString("value")).isEqualTo("zk again");
        assertThat(got.getInteger("version")).isEqualTo(3);
        problem(server.put(KEY + "plain", "x", "If-Match", "\"2\""), 412, "is at version 3");
    }

    @Test
    void keys_below_an_ephemeral_are_refused_in_words() {
        server.submit(new Request.OpenSession(0x99, new byte[16], 600_000));
        Session session = server.tree().session(0x99);
        server.submit(new Submission(
                0x99,
                session.attachment(),
                new Caller(List.of(), false),
                null,
                new Request.Create("/config/app/eph", bytes("x"), Acl.OPEN, CreateMode.EPHEMERAL)));
        problem(server.put(KEY + "eph/below", "x"), 409, "/config/app/eph", "ephemeral");
        assertThat(json(server.get(KEY + "eph")).getString("author")).isEqualTo("session 0x99");
        server.submit(new Request.ExpireSession(0x99));
        problem(server.get(KEY + "eph?consistency=linearizable"), 404);
        assertThat(json(server.get(APP + "/history/eph")).getJsonArray("revisions"))
                .hasSize(2);
    }

    @Test
    void a_change_beyond_a_quota_says_where_the_quota_is() {
        server.namespace("limited");
        server.publish("limited", "a", "1");
        for (String path : List.of("/zookeeper/quota/config", "/zookeeper/quota/config/limited")) {
            server.submit(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT));
        }
        server.submit(new Request.Create(
                "/zookeeper/quota/config/limited/zookeeper_limits",
                HttpTestServer.bytes("count=-1,bytes=-1=;countHardLimit=2"),
                Acl.OPEN,
                CreateMode.PERSISTENT));
        HttpResponse<String> refused = server.put("/api/v1/namespaces/limited/keys/b", "1");
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(HttpTestServer.json(refused).getString("detail")).contains("a quota under /zookeeper/quota");
    }
}
