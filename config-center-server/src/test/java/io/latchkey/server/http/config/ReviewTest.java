package io.latchkey.server.http.config;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertChangedSince;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drafts, the permissions to read and publish them, and namespaces that require another user's approval. */
class ReviewTest extends AuthenticatedServerTestBase {
    private static final String API = "/api/v1/namespaces/";

    private String amy;
    private String ben;
    private String cleo;

    @BeforeAll
    void createUsers() {
        amy = createUserWithRules("amy", "read rent/", "write rent/", "administer rent/");
        ben = createUserWithRules(
                "ben",
                "write rent/",
                "administer rent/",
                "write rate/",
                "read rate-east/",
                "write rate-east/",
                "write rate+db/",
                "write application/",
                "write application-prod/",
                "write till/",
                "write desk/",
                "read shop/",
                "write shop/",
                "read bank/",
                "write bank/",
                "read fund/",
                "write fund/");
        cleo = createUserWithRules(
                "cleo", "read shop/a", "write shop/a", "read bank/", "write bank/", "read fund/", "write fund/");
    }

    private HttpResponse<String> draft(String key, String value, String authorization, String... headers) {
        String[] all = new String[headers.length + 2];
        System.arraycopy(headers, 0, all, 2, headers.length);
        all[0] = "Authorization";
        all[1] = authorization;
        HttpResponse<String> saved = server.put(API + key.replaceFirst("/", "/drafts/"), value, all);
        return saved;
    }

    private static void assertOk(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201, 204);
    }

    private static JsonObject drafts(Object which) {
        return new JsonObject().put("drafts", which);
    }

    /** Asserts the release's publisher, draft author and approver. */
    private static void assertAttribution(JsonObject release, String author, String draftedBy, String approvedBy) {
        assertThat(release.getString("author")).isEqualTo(author);
        assertThat(release.getJsonArray("draftedBy")).containsExactly(draftedBy);
        assertThat(release.getJsonArray("approvedBy")).containsExactly(approvedBy);
    }

    private String live(String key) {
        return json(get(API + key.replaceFirst("/", "/keys/"), admin)).getString("value");
    }

    @Test
    void drafts_are_shared_and_published_together() {
        assertOk(put(API + "shop", new JsonObject(), admin));
        assertOk(server.put(API + "shop/keys/a", "1", "Authorization", ben));
        assertOk(draft("shop/a", "2", ben, "Latchkey-Comment", "why"));
        assertOk(draft("shop/b/c", "new", ben));
        assertProblem(draft("shop/b/c", "mine", cleo), 403, "not-allowed");
        assertChangedSince(draft("shop/a", "3", cleo, "If-None-Match", "*"), "a", 1);
        assertOk(draft("shop/a", "3", cleo, "If-Match", "\"1\""));
        JsonObject seen = json(get(API + "shop/drafts/a", cleo));
        assertThat(seen.getJsonObject("before").getString("value")).isEqualTo("1");
        assertThat(seen.getJsonObject("after").getString("value")).isEqualTo("3");
        assertThat(json(get(API + "shop/drafts", cleo)).getJsonArray("drafts")).hasSize(1);
        assertThat(json(get(API + "shop/drafts", ben)).getJsonArray("drafts")).hasSize(2);
        assertThat(live("shop/a")).isEqualTo("1");

        assertOk(server.put(API + "shop/keys/a", "somebody was faster", "Authorization", ben));
        assertChangedSince(post(API + "shop/releases", drafts(true), ben), "a", 2);
        assertProblem(post(API + "shop/releases", drafts(true), cleo), 403, "not-allowed");
        assertOk(draft("shop/a", "4", ben));
        HttpResponse<String> published =
                post(API + "shop/releases", drafts(true).put("comment", "go"), ben);
        assertOk(published);
        assertThat(json(published).getInteger("changed")).isEqualTo(2);
        assertThat(live("shop/a")).isEqualTo("4");
        assertThat(json(get(API + "shop/drafts", ben)).getJsonArray("drafts")).isEmpty();

        assertOk(call(HttpMethod.PUT, API + "shop/drafts/a?deletion", "", "Authorization", ben));
        assertOk(draft("shop/x", "1", ben));
        assertProblem(
                post(API + "shop/releases", drafts(new JsonArray().add("none")), ben), 404, "not-found", "'none'");
        assertOk(post(API + "shop/releases", drafts(new JsonArray().add("a")), ben));
        assertThat(live("shop/a")).isNull();
        assertOk(call(HttpMethod.DELETE, API + "shop/drafts/x", "", "Authorization", ben));
        assertProblem(get(API + "shop/drafts/x", ben), 404, "not-found");
    }

    @Test
    void reviewed_namespace_requires_another_users_approval_or_an_override() throws Exception {
        assertOk(put(API + "bank", new JsonObject(), admin));
        assertOk(server.put(API + "bank/keys/rate", "1", "Authorization", ben));
        assertProblem(put(API + "bank/settings", new JsonObject().put("review", true), ben), 403, "not-allowed");
        assertOk(put(API + "bank/settings", new JsonObject().put("review", true), admin));
        assertProblem(
                server.put(API + "bank/keys/rate", "2", "Authorization", ben), 409, "review-needed", "bypass review");
        assertProblem(
                call(HttpMethod.DELETE, API + "bank/keys/rate", "", "Authorization", admin), 409, "review-needed");
        JsonObject change = new JsonObject()
                .put(
                        "changes",
                        new JsonArray().add(new JsonObject().put("key", "rate").put("value", "2")));
        assertProblem(post(API + "bank/releases", change, ben), 409, "review-needed");
        try (ZooKeeper stock = connected("ben")) {
            assertThatThrownBy(() -> stock.setData("/config/bank/rate", new byte[] {'2'}, -1))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            assertThatThrownBy(() -> stock.delete("/config/bank/rate", -1))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }

        assertOk(draft("bank/rate", "2", ben));
        assertProblem(post(API + "bank/releases", drafts(true), ben), 409, "review-needed", "not approved", "'rate'");
        JsonObject seen =
                drafts(new JsonArray().add(new JsonObject().put("key", "rate").put("version", 1)));
        assertProblem(post(API + "bank/approvals", seen, ben), 409, "review-needed", "your own draft");
        String token = "Bearer "
                + json(post(
                                "/api/v1/access/tokens",
                                new JsonObject().put("name", "bot").put("roles", new JsonArray().add("of-ben")),
                                ben))
                        .getString("token");
        assertProblem(post(API + "bank/approvals", seen, token), 409, "conflict", "application token");
        assertProblem(post(API + "bank/approvals", seen, "Bearer " + KEY), 403, "not-allowed", "signed-in user");
        assertOk(post(API + "bank/approvals", seen, cleo));
        assertOk(draft("bank/rate", "3", ben));
        assertProblem(post(API + "bank/releases", drafts(true), ben), 409, "review-needed", "not approved");
        assertChangedSince(post(API + "bank/approvals", seen, cleo), "rate", 2);
        seen.getJsonArray("drafts").getJsonObject(0).put("version", 2);
        assertOk(post(API + "bank/approvals", seen, cleo));
        HttpResponse<String> approved = post(API + "bank/releases", drafts(true), admin);
        assertOk(approved);
        assertThat(live("bank/rate")).isEqualTo("3");
        assertAttribution(json(approved), "ann", "ben", "cleo");

        change.put("override", true);
        assertProblem(post(API + "bank/releases", change, ben), 403, "not-allowed");
        assertProblem(post(API + "bank/releases", change, admin), 400, "bad-request", "reason");
        HttpResponse<String> emergency = post(API + "bank/releases", change.put("comment", "all is down"), admin);
        assertOk(emergency);
        assertThat(json(emergency).getString("kind")).isEqualTo("OVERRIDE");
        assertThat(live("bank/rate")).isEqualTo("2");
        assertThat(get("/api/v1/access/audit", admin).body())
                .contains("override review", "all is down", "approval config:bank/rate", "settings config:bank");
        disableReview("bank");
        assertOk(server.put(API + "bank/keys/rate", "5", "Authorization", ben));
    }

    private void approve(String authorization, String missing) {
        int version = json(get(API + "mill/drafts/a", authorization)).getInteger("version");
        HttpResponse<String> response = post(API + "mill/approvals", draftVersion("a", version), authorization);
        assertOk(response);
        assertThat(json(response).getInteger("approved")).isEqualTo(1);
        assertThat(json(response).getString("missing", "")).contains(missing);
    }

    @Test
    @Tag("access-72")
    void service_account_draft_needs_two_approvers_other_than_the_token_creator() {
        String dan = createUserWithRules("dan", "read mill/", "write mill/", "administer mill/");
        String eve = createUserWithRules("eve", "read mill/", "write mill/");
        String flo = createUserWithRules("flo", "read mill/", "write mill/");
        assertOk(server.put(API + "mill/keys/a", "1", "Authorization", admin));
        assertOk(put(API + "mill/settings", new JsonObject().put("review", true), admin));
        JsonObject requestBody = new JsonObject().put("name", "job").put("roles", new JsonArray().add("of-dan"));
        String job = "Bearer "
                + json(post("/api/v1/access/tokens", requestBody, dan)).getString("token");

        for (String serviceAccount : List.of(job, "Bearer " + KEY)) {
            HttpResponse<String> saved = draft("mill/a", serviceAccount, serviceAccount, "Latchkey-Author", "eve");
            assertOk(saved);
            assertThat(json(saved).getInteger("approvalsMissing")).isEqualTo(2);
            assertThat(json(saved).getBoolean("byProgram")).isTrue();
            assertProblem(post(API + "mill/releases", drafts(true), eve), 409, "review-needed", "'a'", "two approvals");
            for (int i = 0; i < 2; i++) { // eve may have the token
                approve(eve, "'a' were written by a service account and require one more approval");
            }
            assertProblem(post(API + "mill/releases", drafts(true), eve), 409, "review-needed", "one more approval");
            if (serviceAccount.equals(job)) {
                assertProblem(
                        post(API + "mill/approvals", draftVersion("a", 1), dan),
                        409,
                        "review-needed",
                        "dan created the token");
            }
            JsonObject pendingDraft = json(get(API + "mill/drafts/a", eve));
            assertThat(pendingDraft.getInteger("approvalsMissing")).isEqualTo(1);
            assertThat(pendingDraft.getString("approvedBy")).isNull();
            approve(flo, "");
            assertOk(put(USERS + "flo", new JsonObject().put("samePersonAs", "eve"), admin));
            assertProblem(post(API + "mill/releases", drafts(true), eve), 409, "review-needed", "one more approval");
            assertOk(put(USERS + "flo", new JsonObject().putNull("samePersonAs"), admin));
            HttpResponse<String> published = post(API + "mill/releases", drafts(true), eve);
            assertOk(published);
            assertThat(json(published).getJsonArray("approvedBy")).containsExactly("eve", "flo");
            assertThat(live("mill/a")).isEqualTo(serviceAccount);
        }
        disableReview("mill");
    }

    private static JsonObject draftVersion(String key, int version) {
        return drafts(new JsonArray().add(new JsonObject().put("key", key).put("version", version)));
    }

    private JsonArray gray(String namespace) {
        return json(get(API + namespace + "/gray", admin)).getJsonArray("gray");
    }

    private String saveGrayDraft(String draft, String value, String audience) {
        String query = "?first=" + URLEncoder.encode(audience, StandardCharsets.UTF_8);
        HttpResponse<String> saved = server.put(API + draft + query, value, "Authorization", ben);
        assertOk(saved);
        return json(saved).getJsonObject("first").encode();
    }

    @Test
    void approved_gray_draft_is_released_and_promoted_without_another_approval() {
        assertOk(server.put(API + "fund/keys/fee", "1", "Authorization", admin));
        assertOk(server.put(API + "fund/keys/tax", "1", "Authorization", admin));
        assertOk(put(API + "fund/settings", new JsonObject().put("review", true), admin));
        JsonObject unreviewedGray =
                new JsonObject("{\"percent\": 5, \"changes\": [{\"key\": \"fee\", \"value\": \"2\"}]}");
        assertProblem(post(API + "fund/gray", unreviewedGray, ben), 409, "review-needed", "gray release rules");
        assertThat(saveGrayDraft("fund/drafts/fee", "2", "{\"labels\": {\"zone\": \"a\"}}"))
                .isEqualTo("{\"labels\":{\"zone\":\"a\"},\"addresses\":[],\"percent\":100,\"priority\":0}");
        JsonObject publish = drafts(new JsonArray().add("fee")).put("comment", "some first");
        assertProblem(post(API + "fund/releases", publish, ben), 409, "review-needed", "not approved", "'fee'");
        assertOk(post(API + "fund/approvals", draftVersion("fee", 1), cleo));
        saveGrayDraft("fund/drafts/fee", "2", "{\"percent\": 50}");
        assertProblem(post(API + "fund/releases", publish, ben), 409, "review-needed", "not approved", "'fee'");
        assertOk(post(API + "fund/approvals", draftVersion("fee", 2), cleo));
        HttpResponse<String> started = post(API + "fund/releases", publish, ben);
        assertOk(started);
        int first = json(started).getInteger("gray");
        assertThat(json(started).getInteger("changed")).isZero();
        assertThat(live("fund/fee")).isEqualTo("1");
        assertThat(gray("fund").getJsonObject(0).getString("comment")).isEqualTo("some first");
        assertThat(gray("fund").getJsonObject(0).getBoolean("approved")).isTrue();
        assertProblem(get(API + "fund/drafts/fee", ben), 404, "not-found");

        HttpResponse<String> promoted = post(API + "fund/gray/" + first + "/promote", new JsonObject(), ben);
        assertOk(promoted);
        assertThat(json(promoted).getString("kind")).isEqualTo("CHANGE");
        assertAttribution(json(promoted), "ben", "ben", "cleo");
        assertThat(live("fund/fee")).isEqualTo("2");
        assertThat(gray("fund")).isEmpty();

        saveGrayDraft("fund/drafts/tax", "2", "{\"percent\": 50}");
        assertOk(post(API + "fund/approvals", draftVersion("tax", 1), cleo));
        int late = json(post(API + "fund/releases", drafts(true), ben)).getInteger("gray");
        JsonObject emergency = new JsonObject("{\"changes\": [{\"key\": \"tax\", \"value\": \"9\"}]}");
        assertOk(post(API + "fund/releases", emergency.put("override", true).put("comment", "now"), admin));
        assertProblem(
                post(API + "fund/gray/" + late + "/promote", new JsonObject(), ben),
                409,
                "changed-since",
                "'tax'",
                "version 2",
                "abort");
        assertOk(call(HttpMethod.DELETE, API + "fund/gray/" + late, "", "Authorization", ben));
        disableReview("fund");
    }

    @Test
    void gray_release_started_before_review_was_enabled_cannot_be_widened() {
        assertOk(server.put(API + "till/keys/a", "1", "Authorization", admin));
        JsonObject grayRequest = new JsonObject("{\"percent\": 5, \"changes\": [{\"key\": \"a\", \"value\": \"2\"}]}");
        HttpResponse<String> started = post(API + "till/gray", grayRequest, admin);
        assertOk(started);
        assertOk(put(API + "till/settings", new JsonObject().put("review", true), admin));
        String promote = API + "till/gray/" + json(started).getInteger("number") + "/promote";
        assertProblem(post(promote, new JsonObject(), admin), 409, "review-needed", "gray release 1");
        assertProblem(
                put(API + "till/gray/1", new JsonObject().put("percent", 90), admin),
                409,
                "review-needed",
                "not approved");
        assertThat(live("till/a")).isEqualTo("1");
        assertProblem(post(promote, new JsonObject().put("override", true), admin), 400, "bad-request", "reason");
        JsonObject now = new JsonObject().put("override", true).put("comment", "tills stand still");
        assertProblem(post(promote, now, ben), 403, "not-allowed", "administer config:till");
        HttpResponse<String> promoted = post(promote, now, admin);
        assertOk(promoted);
        assertThat(json(promoted).getString("kind")).isEqualTo("OVERRIDE");
        assertThat(live("till/a")).isEqualTo("2");
        disableReview("till");
    }

    @Test
    void override_starts_an_unapproved_gray_release_that_can_be_promoted() {
        assertOk(server.put(API + "desk/keys/a", "1", "Authorization", admin));
        assertOk(put(API + "desk/settings", new JsonObject().put("review", true), admin));
        JsonObject grayRequest = new JsonObject("{\"percent\": 5, \"changes\": [{\"key\": \"a\", \"value\": \"2\"}]}");
        grayRequest.put("override", true).put("comment", "now");
        assertProblem(post(API + "desk/gray", grayRequest, ben), 403, "not-allowed", "administer config:desk");
        assertOk(post(API + "desk/gray", grayRequest, admin));
        assertOk(put(API + "desk/gray/1", new JsonObject().put("percent", 90), admin));
        assertOk(post(API + "desk/gray/1/promote", new JsonObject(), admin));
        assertThat(live("desk/a")).isEqualTo("2");
        disableReview("desk");
    }

    @Test
    void drafts_with_different_gray_rules_must_be_published_separately() {
        assertOk(server.put(API + "fork/keys/a", "1", "Authorization", admin));
        assertOk(server.put(API + "fork/drafts/a?first=%7B%22percent%22%3A5%7D", "2", "Authorization", admin));
        assertOk(server.put(API + "fork/drafts/b", "2", "Authorization", admin));
        assertProblem(post(API + "fork/releases", drafts(true), admin), 409, "conflict", "'a' and 'b'", "rules");
        assertProblem(
                server.put(API + "fork/drafts/a?first=some", "2", "Authorization", admin),
                400,
                "bad-request",
                "must be a JSON object");
        assertProblem(
                server.put(API + "fork/drafts/a?first=%7B%7D", "2", "Authorization", admin),
                400,
                "bad-request",
                "a subset of instances");
    }

    private static JsonObject overriding() {
        return new JsonObject().put("override", true).put("comment", "they are all ill");
    }

    private JsonObject putSettings(String namespace, String authorization, JsonObject requested) {
        HttpResponse<String> response = put(API + namespace + "/settings", requested, authorization);
        assertOk(response);
        return json(response);
    }

    private void disableReview(String namespace) {
        assertThat(putSettings(namespace, admin, overriding().put("review", false))
                        .getBoolean("review"))
                .isFalse();
    }

    @Test
    @Tag("access-66")
    void review_also_covers_overlay_namespaces_and_acl_changes() throws Exception {
        for (String other : List.of("rate", "rate-east", "rate+db", "application", "application-prod")) {
            assertOk(server.put(API + other + "/keys/a", "1", "Authorization", admin));
        }
        // Like the CLI, sends back the settings that it has read.
        JsonObject settings = json(get(API + "rate/settings", admin));
        assertThat(putSettings("rate", admin, settings.put("review", true)).getBoolean("reviewOverlays"))
                .isTrue();
        String ida = createUserWithRules("ida", "read rate-east/");
        for (String authorization : List.of(ida, admin)) {
            assertThat(json(get(API + "rate-east/settings", authorization)).getString("reviewedBecauseOf"))
                    .isEqualTo(authorization.equals(ida) ? "another namespace" : "rate");
        }
        for (String other : List.of("rate-east", "rate+db", "application", "application-prod")) {
            assertProblem(server.put(API + other + "/keys/a", "2", "Authorization", ben), 409, "review-needed");
            JsonObject gray = new JsonObject("{\"percent\": 5, \"changes\": [{\"key\": \"a\", \"value\": \"2\"}]}");
            assertProblem(post(API + other + "/gray", gray, admin), 409, "review-needed");
        }
        try (ZooKeeper stock = connected("ann")) {
            for (String path : List.of("/config/rate/a", "/config/rate", "/config/rate-east/a")) {
                assertThatThrownBy(() -> stock.setACL(path, ZooDefs.Ids.CREATOR_ALL_ACL, -1))
                        .isInstanceOf(KeeperException.NoAuthException.class);
            }
            assertThatThrownBy(() -> stock.create(
                            "/config/rate/hidden", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT))
                    .isInstanceOf(KeeperException.NoAuthException.class);
            stock.setACL("/config", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
            stock.create("/config/rate/folder", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        assertOk(draft("rate-east/a", "2", admin));
        assertProblem(
                post(API + "rate-east/releases", drafts(true), admin), 409, "review-needed", "not approved", "'a'");
        assertOk(post(API + "rate-east/approvals", draftVersion("a", 1), ben));
        assertOk(post(API + "rate-east/releases", drafts(true), admin));
        assertThat(live("rate-east/a")).isEqualTo("2");

        // Restricts the review to the namespace itself.
        putSettings("rate", admin, overriding().put("reviewOverlays", false));
        assertOk(server.put(API + "rate-east/keys/a", "3", "Authorization", ben));
        assertProblem(server.put(API + "rate/keys/a", "3", "Authorization", ben), 409, "review-needed");
        disableReview("rate");
    }

    @ParameterizedTest
    @CsvSource({
        "toll, 'toll,prod'",
        "toll, 'application,prod'",
        "toll+db, toll-us-east+db",
        "pool, toll+pool",
        "cache, toll+CACHE",
        "toll+mq, toll-east+MQ",
        "toll+Mail, toll+mail"
    })
    void review_covers_the_overlays_of_every_client(String base, String overlay) {
        assertOk(server.put(API + base + "/keys/a", "1", "Authorization", admin));
        putSettings(base, admin, new JsonObject().put("review", true));
        HttpResponse<String> response = server.put(API + overlay + "/keys/a", "2", "Authorization", admin);
        disableReview(base);
        assertProblem(response, 409, "review-needed");
    }

    @Test
    void review_of_an_apollo_namespace_does_not_cover_unrelated_ones() {
        assertOk(server.put(API + "fare+db/keys/a", "1", "Authorization", admin));
        putSettings("fare+db", admin, new JsonObject().put("review", true));
        for (String other : List.of("Fare+db", "fares+db", "fare+dbs", "fare+mq")) {
            assertOk(server.put(API + other + "/keys/a", "2", "Authorization", admin));
        }
        disableReview("fare+db");
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "recreated", "disabled", "demoted"})
    void a_request_to_disable_review_ends_with_the_access_of_its_user(String name) {
        JsonObject end = new JsonObject().put("review", false);
        assertOk(server.put(API + name + "/keys/a", "1", "Authorization", admin));
        putSettings(name, admin, new JsonObject().put("review", true));
        putSettings(name, createUserWithRules(name, "administer " + name + "/"), end);
        assertOk(
                switch (name) {
                    case "disabled" -> put(USERS + name, new JsonObject().put("disabled", true), admin);
                    case "demoted" ->
                        put(USERS + name, new JsonObject().put("roles", new JsonArray().add("viewer")), admin);
                    default -> call(HttpMethod.DELETE, USERS + name, "", "Authorization", admin);
                });
        if (name.equals("recreated")) {
            createUserWithRules(name, "administer " + name + "/");
        }

        JsonObject settings = putSettings(name, admin, end);
        disableReview(name);
        assertThat(settings.getBoolean("review")).isTrue();
    }

    @Test
    @Tag("access-67")
    void disabling_review_requires_two_distinct_users() {
        assertOk(server.put(API + "rent/keys/a", "1", "Authorization", admin));
        putSettings("rent", admin, new JsonObject().put("review", true));
        JsonObject described = putSettings("rent", ben, new JsonObject().put("description", "ours"));
        assertThat(described.getBoolean("review")).isTrue();
        JsonObject end = new JsonObject().put("review", false);
        for (int i = 0; i < 2; i++) {
            JsonObject pending = putSettings("rent", ben, end);
            assertThat(pending.getBoolean("review")).isTrue();
            assertThat(pending.getString("reviewEndAskedBy")).isEqualTo("ben");
        }
        assertThat(putSettings("rent", "Bearer " + KEY, end).getBoolean("review"))
                .as("the admin key does not count as a second user")
                .isTrue();
        assertThat(putSettings("rent", ben, end).getBoolean("review")).isTrue();
        JsonObject bot = new JsonObject().put("name", "bot").put("roles", new JsonArray().add("of-ben"));
        String token = "Bearer " + json(post("/api/v1/access/tokens", bot, ben)).getString("token");
        assertProblem(put(API + "rent/settings", end, token), 409, "review-needed", "two users");
        putSettings("rent", ben, new JsonObject().put("reviewOverlays", false));
        assertThat(putSettings("rent", amy, end).getBoolean("review"))
                .as("ben's request covered a smaller change")
                .isTrue();
        putSettings("rent", ben, new JsonObject()); // resets the pending request
        putSettings("rent", ben, end);
        assertProblem(put(API + "rent/settings", end.copy().put("override", true), amy), 400, "bad-request", "reason");

        JsonObject deletion = new JsonObject("{\"changes\": [{\"key\": \"a\", \"delete\": true}]}");
        assertOk(post(API + "rent/releases", deletion.mergeIn(overriding()), amy));
        assertOk(call(HttpMethod.DELETE, API + "rent?withSettings=true", "", "Authorization", amy));
        assertOk(put(API + "rent", new JsonObject(), ben));
        assertProblem(server.put(API + "rent/keys/a", "2", "Authorization", ben), 409, "review-needed");

        assertOk(put(USERS + "amy", new JsonObject().put("samePersonAs", "ben"), admin));
        assertThat(putSettings("rent", amy, end).getBoolean("review")).isTrue();
        assertOk(put(USERS + "amy", new JsonObject().putNull("samePersonAs"), admin));
        assertThat(putSettings("rent", ben, end).getBoolean("review")).isFalse();
        assertOk(server.put(API + "rent/keys/a", "2", "Authorization", ben));
    }

    private ZooKeeper connected(String user) throws Exception {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.clientPort(), 30_000, event -> connected.complete(null));
        Waiting.get(connected);
        client.addAuthInfo("digest", (user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        return client;
    }

    @Test
    void namespace_node_and_byte_limits_are_enforced_on_both_ports() throws Exception {
        assertOk(server.put(API + "small/keys/a", "12345", "Authorization", admin));
        assertOk(put(API + "small/settings", new JsonObject().put("nodes", 3).put("bytes", 10), admin));
        assertOk(server.put(API + "small/keys/b/c", "1234", "Authorization", admin));
        assertProblem(
                server.put(API + "small/keys/d", "", "Authorization", admin),
                409,
                "conflict",
                "limit of the namespace");
        assertProblem(
                server.put(API + "small/keys/a", "1234567", "Authorization", admin),
                409,
                "conflict",
                "limit of the namespace");
        assertOk(server.put(API + "small/keys/a", "123456", "Authorization", admin));
        try (ZooKeeper stock = connected("ann")) {
            assertThatThrownBy(() -> stock.setData("/config/small/a", new byte[7], -1))
                    .isInstanceOf(KeeperException.QuotaExceededException.class);
        }
        assertThat(get("/metrics", admin).body())
                .contains("latchkey_namespace_keys{config_namespace=\"small\",namespace=\"small\"} 3")
                .contains("latchkey_namespace_bytes{config_namespace=\"small\",namespace=\"small\"} 10");
        assertOk(put(API + "small/settings", new JsonObject(), admin));
        assertOk(server.put(API + "small/keys/d", "1", "Authorization", admin));
    }

    @Test
    void namespace_settings_limit_retained_revisions_and_releases() {
        JsonObject settings =
                new JsonObject().put("revisions", 2).put("releases", 3).put("description", "ours");
        assertOk(server.put(API + "kept/keys/a", "0", "Authorization", admin));
        assertOk(put(API + "kept/settings", settings, admin));
        for (int i = 1; i <= 6; i++) {
            assertOk(server.put(API + "kept/keys/a", "v" + i, "Authorization", admin));
        }
        assertThat(json(get(API + "kept/history/a", admin)).getJsonArray("revisions"))
                .hasSize(2);
        assertThat(json(get(API + "kept/releases", admin)).getJsonArray("releases"))
                .hasSize(3);
        assertThat(json(get(API + "kept/settings", admin)).getString("description"))
                .isEqualTo("ours");
        assertProblem(get(API + "kept/releases/1", admin), 410, "history-gone", "the oldest is 5");
        assertProblem(
                put(API + "kept/settings", settings.copy().put("revisions", -1), admin),
                400,
                "bad-request",
                "0 to 10000");
        assertProblem(put(API + "none/settings", settings, admin), 404, "not-found");
    }
}
