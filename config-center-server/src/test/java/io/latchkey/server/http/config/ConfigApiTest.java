package io.latchkey.server.http.config;

import static io.latchkey.server.http.HttpTestServer.bytes;
import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static io.latchkey.server.http.ProblemAssertions.assertVersionMismatch;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.Paging;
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

    private static String etag(HttpResponse<String> response) {
        return response.headers().firstValue("ETag").orElse("");
    }

    @Test
    void get_returns_the_value_with_author_time_comment_and_etag() {
        HttpResponse<String> put = server.put(
                KEY + "pool.max", "20", "Latchkey-Author", "Ann%20%E4%B8%AD", "Latchkey-Comment", "more%0Aroom");
        assertThat(put.statusCode()).isEqualTo(201);
        assertThat(etag(put)).isEqualTo("\"1\"");
        assertThat(json(put).fieldNames())
                .containsExactlyInAnyOrder(
                        "namespace", "key", "version", "kind", "author", "comment", "timeMs", "zxid", "changed");

        HttpResponse<String> fetched = server.get(KEY + "pool.max");
        assertThat(fetched.statusCode()).isEqualTo(200);
        assertThat(etag(fetched)).isEqualTo("\"1\"");
        JsonObject value = json(fetched);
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
    void if_match_and_if_none_match_are_checked_against_the_current_version() {
        String key = KEY + "conditional";
        assertVersionMismatch(server.put(key, "x", "If-Match", "\"1\""), 0);
        assertVersionMismatch(server.put(key, "x", "If-Match", "*"), 0);
        assertThat(server.put(key, "1", "If-None-Match", "*").statusCode()).isEqualTo(201);
        HttpResponse<String> taken = server.put(key, "1", "If-None-Match", "*");
        assertVersionMismatch(taken, 1);
        assertThat(etag(server.put(key, "2", "If-Match", "\"1\""))).isEqualTo("\"2\"");
        assertThat(etag(server.put(key, "3", "If-Match", "*"))).isEqualTo("\"3\"");
        assertVersionMismatch(server.put(key, "4", "If-Match", "\"2\""), 3);
        assertVersionMismatch(server.delete(key, "If-Match", "\"2\""), 3);
        HttpResponse<String> deleted = server.delete(key, "If-Match", "\"3\"");
        assertThat(deleted.statusCode()).isEqualTo(200);
        assertThat(json(deleted).getInteger("version")).isEqualTo(4);
        assertThat(json(deleted).getString("kind")).isEqualTo("DELETE");
        assertProblem(server.delete(key, "If-Match", "\"4\""), 404, "not-found", "key 'conditional'");
        assertVersionMismatch(server.put(key, "x", "If-Match", "\"4\""), 0);
        assertThat(etag(server.put(key, "5", "If-None-Match", "*"))).isEqualTo("\"5\"");
    }

    @ParameterizedTest
    @CsvSource({"If-Match, 5", "If-Match, '\"1\", 2'", "If-None-Match, '\"5\"'"})
    void malformed_or_conflicting_precondition_headers_get_400(String header, String text) {
        assertProblem(server.put(KEY + "formal", "x", header, text), 400, "bad-request", header);
        assertProblem(
                server.put(KEY + "formal", "x", "If-Match", "\"1\"", "If-None-Match", "*"),
                400,
                "bad-request",
                "mutually exclusive");
    }

    /** ETags such as another server or a proxy generates. */
    @ParameterizedTest
    @ValueSource(strings = {"\"abc\"", "\"\"", "\"1-gzip\"", "W/\"a,b\" , \"2\"", "\"12345678901\""})
    void foreign_etag_fails_the_precondition(String tag) {
        server.put(KEY + "tagged", "x");
        assertVersionMismatch(server.put(KEY + "tagged", "y", "If-Match", tag), 1);
    }

    @Test
    void key_responses_vary_by_accept_header() {
        server.put(KEY + "forms", "x");
        for (String accepted : List.of("application/json", "text/plain")) {
            HttpResponse<String> whole =
                    server.send(server.request(KEY + "forms").header("Accept", accepted));
            HttpResponse<String> known = server.send(
                    server.request(KEY + "forms").headers("Accept", accepted, "If-None-Match", etag(whole)));
            assertThat(known.statusCode()).isEqualTo(304);
            assertThat(List.of(whole, known))
                    .allSatisfy(response ->
                            assertThat(response.headers().firstValue("Vary")).contains("Accept"));
        }
    }

    @Test
    void first_key_creates_its_namespace() {
        assertThat(server.put(NS + "fresh/keys/db/url", "v").statusCode()).isEqualTo(201);
        assertThat(server.get("/api/v1/namespaces").body()).contains("\"fresh\"");
        assertThat(json(server.get(NS + "fresh/keys/db/url")).getInteger("version"))
                .isEqualTo(1);
    }

    @Test
    void deleted_keys_are_listed_until_they_are_restored() {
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
        assertThat(deleted.getJsonObject(1).getBoolean("restorable")).isTrue();
        server.put(NS + "forgetful/keys/a", "v");
        server.put(NS + "forgetful/settings", "{\"revisions\": 1}", "Content-Type", "application/json");
        server.delete(NS + "forgetful/keys/a");
        assertThat(json(server.get(NS + "forgetful/deleted"))
                        .getJsonArray("keys")
                        .getJsonObject(0)
                        .getBoolean("restorable"))
                .isFalse();
        assertThat(json(server.get(NS + "lost/deleted?limit=1")).getJsonArray("keys"))
                .hasSize(1);
        Paging.assertPagesMakeUpList(
                query -> server.get(NS + "lost/deleted?" + query), "after", "keys", Paging.by("key"));
        assertProblem(server.get(NS + "lost/deleted?after=db"), 400, "bad-request", "after must be");

        assertProblem(server.get(keys + "db/url"), 404, "not-found", "deleted in version 2", "rollback to version 1");
        assertThat(server.post(NS + "lost/rollback/db/url", new JsonObject().put("version", 1))
                        .statusCode())
                .isEqualTo(201);
        assertThat(json(server.get(NS + "lost/deleted")).getJsonArray("keys")).hasSize(1);
        assertProblem(server.get(NS + "none/deleted"), 404, "not-found", "namespace 'none'");

        server.delete(keys + "db/url");
        server.delete(keys + "kept");
        assertThat(server.delete(NS + "lost").statusCode()).isEqualTo(204);
        assertThat(json(server.get(NS + "lost/deleted")).getJsonArray("keys")).hasSize(3);
        assertThat(server.post(NS + "lost/rollback/kept", new JsonObject().put("version", 1))
                        .statusCode())
                .as("the rollback re-creates the namespace")
                .isEqualTo(201);
    }

    @Test
    void missing_key_or_namespace_gets_404_with_its_name() {
        assertProblem(server.get(KEY + "none"), 404, "not-found", "key 'none'", "'app'");
        assertProblem(server.get(NS + "none/keys/x"), 404, "not-found", "namespace 'none'");
        assertProblem(server.get(NS + "none/keys"), 404, "not-found", "namespace 'none'");
        assertVersionMismatch(server.put(NS + "none/keys/x", "v", "If-Match", "\"1\""), 0);
        assertProblem(server.get(NS + "none/keys"), 404, "not-found", "namespace 'none'");
        assertProblem(server.delete(KEY + "none"), 404, "not-found", "key 'none'");
        assertProblem(server.get(APP + "/history/none"), 404, "not-found", "key 'none'");
        assertProblem(server.delete(NS + "none"), 404, "not-found", "namespace 'none'");
        assertProblem(
                server.post(APP + "/rollback/none", new JsonObject().put("version", 1)), 404, "not-found", "version 1");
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
    void key_names_may_contain_special_characters(String key) {
        List<String> levels =
                Stream.of(key.split("/")).map(ConfigApiTest::encoded).toList();
        String path = String.join("/", levels);
        assertThat(server.put(KEY + path, key).statusCode()).isIn(200, 201);
        JsonObject fetched = json(server.get(KEY + path));
        assertThat(fetched.getString("key")).isEqualTo(key);
        assertThat(fetched.getString("value")).isEqualTo(key);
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
    void invalid_key_names_are_rejected(String path) {
        HttpResponse<String> put = server.put(KEY + path, "x");
        assertThat(put.statusCode()).as(put.body()).isIn(400, 404, 405);
        assertThat(json(put).getString("detail")).isNotBlank();
    }

    @Test
    void invalid_namespace_names_query_parameters_and_headers_are_rejected() {
        for (String path : List.of(NS + "%2Fx", NS + "%2e%2e", NS + "%00")) {
            HttpResponse<String> put = server.put(path, "");
            assertThat(put.statusCode()).as(path + put.body()).isIn(400, 404, 405);
        }
        assertProblem(server.get(KEY + "x?consistency=strong"), 400, "bad-request", "local or linearizable");
        assertProblem(server.get(KEY + "x?consistancy=local"), 400, "bad-request", "consistancy", "consistency");
        assertProblem(server.get(APP + "/keys?limit=0"), 400, "bad-request", "limit", "1 to 1000");
        assertProblem(server.get(APP + "/keys?limit=x"), 400, "bad-request", "limit");
        assertProblem(server.get(APP + "/history/x?version=-1"), 400, "bad-request", "version");
        assertProblem(
                server.put(KEY + "x", "v", "Latchkey-Author", "%zz"),
                400,
                "bad-request",
                "Latchkey-Author",
                "percent-encoded");
        assertProblem(
                server.put(KEY + "x", "v", "Latchkey-Author", "a".repeat(201)), 400, "bad-request", "author", "200");
        assertProblem(
                server.put(KEY + "x", "v", "Latchkey-Comment", "a".repeat(2_001)),
                400,
                "bad-request",
                "comment",
                "2000");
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
        List<String> keyNames = List.of("a", "a.b", "a/b", "b", "b/c/d", "c");
        keyNames.forEach(key -> server.publish("paged", key, "v"));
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
        assertThat(seen).isEqualTo(keyNames.stream().sorted().toList());
        assertThat(pages).isEqualTo(3);
        assertThat(json(server.get(NS + "paged/keys?after=zzz")).getJsonArray("keys"))
                .isEmpty();
    }

    @Test
    void namespace_can_be_created_and_is_deleted_only_when_empty() {
        assertThat(server.put(NS + "temp", "").statusCode()).isEqualTo(201);
        assertThat(server.put(NS + "temp", "").statusCode()).isEqualTo(200);
        assertProblem(server.put(NS + "temp", "", "If-None-Match", "*"), 412, "exists-already");
        assertThat(server.get(NS.substring(0, NS.length() - 1)).body()).contains("{\"name\":\"temp\",");
        server.publish("temp", "deep/er/key", "v");
        assertProblem(server.delete(NS + "temp"), 409, "conflict", "deep/er/key");
        server.delete(NS + "temp/keys/deep/er/key");
        assertThat(server.delete(NS + "temp").statusCode()).isEqualTo(204);
        assertProblem(server.get(NS + "temp/keys"), 404, "not-found");
        assertProblem(server.delete(NS + "temp"), 404, "not-found");
    }

    @Test
    void revision_records_the_traceparent_of_its_request() {
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        HttpResponse<String> response = server.put(KEY + "traced", "one", "traceparent", trace);
        assertThat(response.headers().firstValue("traceparent")).hasValue(trace);
        assertThat(server.put(KEY + "traced", "two", "traceparent", "00-nonsense")
                        .statusCode())
                .as("a malformed traceparent is ignored")
                .isEqualTo(200);
        JsonArray revisions = json(server.get(APP + "/history/traced")).getJsonArray("revisions");
        assertThat(revisions.getJsonObject(1).getString("traceparent")).isEqualTo(trace);
        assertThat(revisions.getJsonObject(0).containsKey("traceparent")).isFalse();
        assertThat(revisions.getJsonObject(0).getString("author"))
                .isEqualTo(revisions.getJsonObject(1).getString("author"));
    }

    @Test
    void rollback_restores_a_version_from_the_history_as_a_new_version() {
        String key = "rolled";
        for (String value : List.of("one", "two", "three")) {
            server.publish("app", key, value);
        }
        JsonArray revisions = json(server.get(APP + "/history/" + key)).getJsonArray("revisions");
        assertThat(revisions).hasSize(3);
        assertThat(revisions.getJsonObject(0).getInteger("version")).isEqualTo(3);
        JsonObject first = json(server.get(APP + "/history/" + key + "?version=1"));
        assertThat(first.getString("value")).isEqualTo("one");
        assertProblem(server.get(APP + "/history/" + key + "?version=9"), 404, "not-found", "version 9");

        JsonObject body =
                new JsonObject().put("version", 1).put("author", "ann").put("comment", "back");
        assertVersionMismatch(server.post(APP + "/rollback/" + key, body, "If-Match", "\"2\""), 3);
        HttpResponse<String> restored = server.post(APP + "/rollback/" + key, body, "If-Match", "\"3\"");
        assertThat(restored.statusCode()).as(restored.body()).isEqualTo(200);
        JsonObject now = json(server.get(KEY + key));
        assertThat(now.getString("value")).isEqualTo("one");
        assertThat(now.getInteger("version")).isEqualTo(4);
        assertThat(now.getString("kind")).isEqualTo("ROLLBACK");
        assertThat(now.getInteger("restores")).isEqualTo(1);
        assertThat(now.getString("author")).isEqualTo("ann");

        server.delete(KEY + key);
        assertProblem(
                server.post(APP + "/rollback/" + key, new JsonObject().put("version", 5)), 409, "conflict", "deletion");
        JsonObject deletion = json(server.get(APP + "/history/" + key + "?version=5"));
        assertThat(deletion.getString("kind")).isEqualTo("DELETE");
        assertThat(deletion.getValue("value")).isNull();
        HttpResponse<String> undeleted = server.post(APP + "/rollback/" + key, body, "If-None-Match", "*");
        assertThat(undeleted.statusCode()).isEqualTo(201);
        assertThat(json(undeleted).getInteger("version")).isEqualTo(6);
    }

    @Test
    void invalid_rollback_body_is_rejected_with_the_reason() {
        String path = APP + "/rollback/x";
        assertProblem(server.post(path, new JsonObject()), 400, "bad-request", "version");
        assertProblem(server.post(path, new JsonObject().put("version", "1")), 400, "bad-request", "version");
        assertProblem(server.post(path, new JsonObject().put("version", 0)), 400, "bad-request", "version");
        assertProblem(
                server.post(path, new JsonObject().put("version", 1).put("author", 7)), 400, "bad-request", "author");
        assertProblem(
                server.send(server.request(path).POST(BodyPublishers.ofString("{}"))),
                415,
                "unsupported-media-type",
                "application/json");
        assertProblem(
                server.send(server.request(path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString("[1"))),
                400,
                "bad-request",
                "JSON");
    }

    @Test
    void deleting_a_key_with_children_removes_only_its_value() {
        server.publish("app", "both", "value");
        server.publish("app", "both/below", "v");
        assertThat(server.delete(KEY + "both").statusCode()).isEqualTo(200);
        assertProblem(server.get(KEY + "both"), 404, "not-found");
        assertThat(json(server.get(KEY + "both/below")).getString("value")).isEqualTo("v");
        assertVersionMismatch(server.put(KEY + "both", "x", "If-Match", "*"), 0);
        assertThat(etag(server.put(KEY + "both", "again", "If-None-Match", "*")))
                .isEqualTo("\"3\"");
        // A directory that never had a value.
        server.publish("app", "pure/below", "v");
        assertThat(etag(server.put(KEY + "pure", "first", "If-None-Match", "*")))
                .isEqualTo("\"1\"");
        assertVersionMismatch(server.put(KEY + "pure", "x", "If-None-Match", "*"), 1);
    }

    @Test
    void binary_values_are_returned_in_base64() {
        byte[] binary = new byte[300];
        new Random(1).nextBytes(binary);
        assertThat(server.send(server.request(KEY + "bin")
                                .header("Content-Type", "application/octet-stream")
                                .PUT(BodyPublishers.ofByteArray(binary)))
                        .statusCode())
                .isEqualTo(201);
        JsonObject fetched = json(server.get(KEY + "bin"));
        assertThat(fetched.getString("encoding")).isEqualTo("base64");
        assertThat(Base64.getDecoder().decode(fetched.getString("value"))).isEqualTo(binary);
        assertThat(fetched.getInteger("bytes")).isEqualTo(300);
        assertProblem(
                server.send(server.request(KEY + "bin")
                        .header("Content-Type", "text/plain")
                        .PUT(BodyPublishers.ofByteArray(binary))),
                400,
                "bad-request",
                "octet-stream");
    }

    @Test
    void unsupported_content_type_or_encoding_gets_415() {
        for (String type : List.of("application/x-www-form-urlencoded", "multipart/form-data; boundary=x")) {
            assertProblem(
                    server.put(KEY + "form", "a=b", "Content-Type", type), 415, "unsupported-media-type", "text/plain");
        }
        assertProblem(
                server.put(KEY + "form", "x", "Content-Type", "text/plain; charset=gbk"),
                415,
                "unsupported-media-type",
                "UTF-8");
        assertProblem(
                server.put(KEY + "form", "x", "Content-Encoding", "gzip"),
                415,
                "unsupported-media-type",
                "Content-Encoding");
        assertProblem(server.get(KEY + "form"), 404, "not-found");
        assertThat(server.put(KEY + "json", "{}", "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(201);
        assertThat(server.put(KEY + "empty", "").statusCode()).isEqualTo(201);
        assertThat(json(server.get(KEY + "empty")).getString("value")).isEmpty();
    }

    @Test
    void value_above_one_million_bytes_gets_413() {
        String million = "ä".repeat(500_000);
        assertThat(server.put(KEY + "large", million).statusCode()).isEqualTo(201);
        assertThat(json(server.get(KEY + "large")).getString("value")).isEqualTo(million);
        assertProblem(server.put(KEY + "large", million + "x"), 413, "too-large", "1000000");
        byte[] ten = new byte[10_000_000];
        Arrays.fill(ten, (byte) 'x');
        assertProblem(
                server.send(server.request(KEY + "large").PUT(BodyPublishers.ofByteArray(ten))),
                413,
                "too-large",
                "1000000");
        assertThat(json(server.get(KEY + "large")).getInteger("version")).isEqualTo(1);
    }

    @Test
    void direct_znode_write_creates_a_version() {
        server.submit(new Request.OpenSession(0x77, new byte[16], 600_000));
        Result created =
                server.submit(new Request.Create("/config/app/plain", bytes("zk"), Acl.OPEN, CreateMode.PERSISTENT));
        assertThat(created).isInstanceOf(Result.Created.class);
        server.publish("app", "plain", "api");
        server.submit(new Request.SetData("/config/app/plain", bytes("zk again"), 1));
        JsonObject fetched = json(server.get(KEY + "plain?consistency=linearizable"));
        assertThat(fetched.getString("value")).isEqualTo("zk again");
        assertThat(fetched.getInteger("version")).isEqualTo(3);
        assertVersionMismatch(server.put(KEY + "plain", "x", "If-Match", "\"2\""), 3);
    }

    @Test
    void key_under_an_ephemeral_znode_gets_409() {
        server.submit(new Request.OpenSession(0x99, new byte[16], 600_000));
        Session session = server.tree().session(0x99);
        server.submit(new Submission(
                0x99,
                session.attachment(),
                new Caller(List.of(), false),
                null,
                new Request.Create("/config/app/eph", bytes("x"), Acl.OPEN, CreateMode.EPHEMERAL)));
        assertProblem(server.put(KEY + "eph/below", "x"), 409, "conflict", "/config/app/eph", "ephemeral");
        assertThat(json(server.get(KEY + "eph")).getString("author")).isEqualTo("session 0x99");
        server.submit(new Request.ExpireSession(0x99));
        assertProblem(server.get(KEY + "eph?consistency=linearizable"), 404, "not-found");
        assertThat(json(server.get(APP + "/history/eph")).getJsonArray("revisions"))
                .hasSize(2);
    }

    @Test
    void write_that_exceeds_a_quota_gets_409_with_the_quota_path() {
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
        HttpResponse<String> rejected = server.put("/api/v1/namespaces/limited/keys/b", "1");
        assertProblem(rejected, 409, "conflict", "/zookeeper/quota");
    }
}
