package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.LockClient;
import io.latchkey.server.audit.AuditRecord;
import io.latchkey.testing.e2e.StockClients;
import io.latchkey.testing.e2e.TolerantClients;
import io.latchkey.testing.e2e.Waiting;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Sign-in, permissions and the Access page. */
@Tag("e2e")
class SignInIT extends BrowserTestBase {
    private static final String PASSWORD = "correct horse";
    private static final String SIGN_IN_PAGE = ".door";
    private static final List<String> PARTS = List.of("users", "roles", "tokens", "why", "audit");

    private final HttpClient client = HttpClient.newHttpClient();

    SignInIT() {
        super(1, "");
    }

    @BeforeAll
    void createFirstUser() throws Exception {
        others.publish("orders", "pool.max", "17");
        others.publish("orders", "proxied", "1");
        open("home");
        browser.click("#first-user");
        browser.see("dialog li", "This cannot be undone");
        browser.screenshot("first-user");
        browser.fill("dialog input[name=user]", "ann");
        browser.fill("dialog input[name=password]", PASSWORD);
        browser.fill("dialog input[name=again]", "another horse");
        browser.press(Keys.ENTER);
        browser.see("dialog .banner.bad", "do not match");
        browser.fill("dialog input[name=again]", PASSWORD);
        browser.press(Keys.ENTER);
        browser.fill(
                "dialog input[name=key]",
                Files.readString(cluster.dataDir(1).resolve("admin.key")).strip());
        browser.press(Keys.ENTER);
        browser.see("#account", "ann");
        browser.see("h1", "Access");
    }

    private int send(String method, String path, String body, String authorization)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.api(1) + "/api/v1/" + path))
                .method(method, BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .header("Authorization", authorization)
                .build();
        return client.send(request, BodyHandlers.ofString()).statusCode();
    }

    /** Creates or updates a user through the API. */
    private void putUser(String name, String password, String role) throws IOException, InterruptedException {
        String body = "{\"password\": \"%s\", \"roles\": [\"%s\"]}".formatted(password, role);
        assertThat(send("PUT", "access/users/" + name, body, administrator())).isEqualTo(200);
    }

    private static String administrator() {
        return basic("ann");
    }

    private static String basic(String name) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }

    /** Opens a page with a new sign-in. */
    private void openAs(String name, String password, String page) {
        browser.forgetCookies();
        open(page);
        signIn(name, password);
        browser.see("#account", name);
    }

    private void signIn(String name, String password) {
        browser.fill(".door input[name=user]", name);
        browser.fill(".door input[name=password]", password);
        browser.press(Keys.ENTER);
    }

    @Test
    void sign_in_returns_to_the_requested_page_and_sign_out_hides_it() {
        browser.forgetCookies();
        open("config/orders/pool.max");
        signIn("ann", "wrong horse");
        browser.see(".door .banner.bad", "Incorrect username or password");
        browser.press(Keys.ESCAPE, Keys.ESCAPE);
        assertThat(browser.focusIsOn(".door *")).isTrue();
        signIn("ann", PASSWORD);
        browser.seeEditorText("17");
        assertThat(browser.run("return JSON.stringify(localStorage) + JSON.stringify(sessionStorage) +"
                                + " document.cookie")
                        .toString())
                .doesNotContain("horse", "session");
        browser.click("#account");
        browser.click("#sign-out");
        browser.see(".door");
        browser.awaitAbsent("h1", "pool.max");
    }

    @Test
    @Tag("long")
    void removing_a_user_lists_the_users_schedules_and_can_abort_them() throws Exception {
        putUser("leaver", PASSWORD, "publisher");
        String schedule = "{\"changes\": [{\"key\": \"later\", \"value\": \"1\"}], \"steps\": [], \"at\": \"%s\"}"
                .formatted(Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS));
        assertThat(send("POST", "namespaces/orders/rollouts", schedule, basic("leaver")))
                .isEqualTo(201);

        openAs("ann", PASSWORD, "access/users");
        browser.click("button[aria-label='Remove leaver']");
        browser.see("dialog", "orders #1");
        browser.click("dialog input[name=abortRollouts]");
        browser.click("dialog button[type=submit]");
        browser.see("body", "leaver was removed");

        // Two changes to a key cannot have the same time, so this succeeds only after the abort.
        assertThat(send("POST", "namespaces/orders/rollouts", schedule, administrator()))
                .isEqualTo(201);
        assertThat(send("POST", "namespaces/orders/rollouts/2/abort", "{}", administrator()))
                .isEqualTo(200);
    }

    @Test
    void sign_in_and_editing_work_behind_a_proxy_with_a_path_prefix() throws Exception {
        browser.forgetCookies();
        try (PathProxy proxy = new PathProxy(URI.create(cluster.api(1)))) {
            browser.open(proxy.address() + "/#/config/orders/proxied");
            signIn("ann", PASSWORD);
            browser.seeEditorText("1");
            browser.append("2");
            browser.click("#publish");
            browser.click("#publish-now");
            browser.see("main .badge", "Version 2");
            open("home");
        }
    }

    /** Clears the review setting of the displayed namespace. */
    private void requestDisablingReviews() {
        browser.click("#namespace-menu");
        browser.click("[role=menuitem]", "Settings");
        browser.click("dialog input[name=review]");
        browser.screenshot("reviews");
        browser.click("dialog button[type=submit]");
    }

    @Test
    @Tag("long")
    void disabling_reviews_requires_two_users() throws Exception {
        putUser("bea", PASSWORD, "admin");
        assertThat(send("PUT", "namespaces/bank", "{}", administrator())).isEqualTo(201);
        assertThat(send("PUT", "namespaces/bank/settings", "{\"review\": true}", administrator()))
                .isEqualTo(200);
        openAs("ann", PASSWORD, "config/bank");
        browser.see("main .badge", "approval required");
        requestDisablingReviews();
        browser.see(".toast", "when a second user makes the same request");
        openAs("bea", PASSWORD, "config/bank");
        requestDisablingReviews();
        browser.see(".toast", "were saved");
        browser.awaitAbsent("main .badge", "approval required");
    }

    @Test
    @Tag("long")
    void a_user_changes_their_own_password() throws Exception {
        putUser("pat", PASSWORD, "viewer");
        openAs("pat", PASSWORD, "home");
        browser.click("#account");
        browser.fill("dialog input[name=old]", "wrong horse");
        browser.fill("dialog input[name=password]", "another horse");
        browser.fill("dialog input[name=again]", "another horse");
        browser.press(Keys.ENTER);
        browser.see("dialog .banner.bad", "current password is incorrect");
        browser.screenshot("account");
        browser.fill("dialog input[name=old]", PASSWORD);
        browser.press(Keys.ENTER);
        browser.see(".toast", "Your password was changed");
        openAs("pat", "another horse", "home");
    }

    @Test
    void locks_page_shows_the_latest_holds_of_the_users_scope() throws Exception {
        putUser("sue", PASSWORD, "scope:prod");
        try (LockClient client = TolerantClients.lockClient(cluster.server(1), "ann", PASSWORD)) {
            client.lock("test/report").acquire().close();
            openAs("sue", PASSWORD, "locks");
            browser.see(".empty #lock-snippet");

            client.lock("prod/report").acquire().close();
            client.lock("prod/orders/42").acquire().close();

            browser.see("#latest-holds tbody tr:first-child", "prod/orders/42");
            browser.see("#latest-holds tbody tr:nth-child(2):last-child", "prod/report");
            browser.awaitAbsent(".empty #lock-snippet", "");
            browser.screenshot("latest-holds");
            setLanguage("zh", "首页");
            browser.see("#latest-holds h2", "最近的持有记录");
            browser.screenshot("latest-holds-chinese");
            setLanguage("en", "Home");
        }
        assertThat(browser.consoleErrors()) // the cluster-wide panels are denied
                .allMatch(error -> error.contains("status of 403") && !error.contains("/history"));
    }

    @Test
    void a_viewer_is_offered_only_permitted_actions() {
        openAs("ann", PASSWORD, "access");
        browser.click("#new-user");
        browser.fill("dialog input[name=user]", "vic");
        browser.click("dialog input[value=viewer]");
        browser.fill("dialog input[name=password]", PASSWORD);
        browser.fill("dialog input[name=again]", PASSWORD);
        browser.screenshot("new-user");
        browser.press(Keys.ENTER);
        browser.see("th", "vic");
        open("config/orders/pool.max");
        browser.see("#publish");
        openAs("vic", PASSWORD, "config/orders/pool.max");
        browser.see("#fixed", "ask an administrator for write permission in orders");
        browser.awaitAbsent("#publish, #key-menu, #new-key, #new-namespace", "");
        browser.append("typed");
        assertThat(browser.editorText()).isEqualTo("17");
        browser.screenshot("viewer");
        go("home");
        browser.see("table td", "leader");
        browser.awaitAbsent(".heading button", "");
        go("access");
        browser.see("h2", "Tokens");
        browser.awaitAbsent("main nav", "Users");
    }

    @Test
    @Tag("long")
    void a_new_user_is_granted_write_access_to_one_namespace() throws Exception {
        openAs("ann", PASSWORD, "access/users");
        browser.click("#new-user");
        browser.fill("dialog input[name=user]", "eve");
        browser.see("dialog label", "edit keys in all namespaces");
        browser.click("dialog input[value='editor:orders']");
        browser.fill("dialog input[name=password]", PASSWORD);
        browser.fill("dialog input[name=again]", PASSWORD);
        browser.screenshot("new-user");
        browser.press(Keys.ENTER);
        browser.see("td .badge", "editor:orders");
        browser.click("button[aria-label='Edit eve']");
        browser.see("dialog input[value='editor:orders']:checked");
        browser.press(Keys.ESCAPE);
        openAs("eve", PASSWORD, "config/orders/pool.max");
        browser.see("#publish");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("/cluster - ")); // not shown to eve
    }

    @Test
    void roles_are_created_assigned_and_explained_and_users_are_disabled_and_removed() throws Exception {
        putUser("tom", PASSWORD, "viewer");
        openAs("ann", PASSWORD, "access/roles");
        browser.click("#new-role");
        browser.fill("dialog input[name=name]", "team");
        browser.fill("dialog textarea", "wrte orders");
        browser.click("dialog button.primary");
        browser.see("dialog .banner.bad", "must be read, write, lock, administer or backup, but is 'wrte'");
        browser.fill("dialog textarea", "write orders");
        browser.see("dialog .banner.warn", "but not read: config:orders");
        browser.choose("dialog select[name=edits]", "orders");
        browser.awaitAbsent("dialog .banner.warn", "");
        browser.screenshot("new-role");
        browser.click("dialog button.primary");
        browser.see("td .mono", "orders");

        browser.click("main nav a", "Users");
        browser.click("button[aria-label='Edit tom']");
        browser.click("dialog input[value=viewer]");
        browser.click("dialog input[value=team]");
        browser.click("dialog button.primary");
        browser.see("td .badge", "team");

        browser.click("main nav a", "Check permissions");
        browser.fill("main input[name=who]", "tom");
        browser.see("main select").sendKeys("write");
        browser.fill("main input[name=target]", "orders/pool.max");
        browser.press(Keys.ENTER);
        browser.see("main .banner.ok", "role team allows: write config:orders");
        browser.screenshot("why");
        browser.fill("main input[name=target]", "billing/limit");
        browser.awaitAbsent("main .banner.ok", "");

        browser.click("main nav a", "Users");
        browser.click("button[aria-label='Edit tom']");
        browser.click("dialog input[name=disabled]");
        browser.click("dialog button.primary");
        browser.see("td .badge", "disabled");
        browser.click("button[aria-label='Remove tom']");
        browser.click("dialog button.danger");
        browser.awaitAbsent("th", "tom");
        browser.click("main nav a", "Roles");
        browser.click("button[aria-label='Remove team']");
        browser.click("dialog button.danger");
        browser.awaitAbsent("th", "team");
        assertThat(browser.consoleErrors()).allMatch(error -> error.matches(".*status of 4(00|09).*"));
    }

    @Test
    @Tag("long")
    void anonymous_access_to_the_client_port_is_granted_and_removed_with_its_role() throws Exception {
        openAs("ann", PASSWORD, "access");
        browser.click("main nav a", "Roles");
        try (ZooKeeper anonymous = StockClients.connect(cluster.server(1))) {
            browser.click("button[aria-label='Edit anonymous']");
            browser.fill("dialog textarea", "read path:/open");
            browser.click("dialog button.primary");
            browser.see("#client-port", "read path:/open");
            assertThat(anonymous.exists("/open", false)).isNull();

            browser.click("button[aria-label='Edit anonymous']");
            browser.fill("dialog textarea", " ");
            browser.click("dialog button.primary");
            browser.awaitAbsent("#client-port", "");
            assertThatThrownBy(() -> anonymous.exists("/open", false))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
    }

    @Test
    @Tag("long")
    void removing_a_user_requires_a_decision_about_the_tokens_that_the_user_created() throws Exception {
        putUser("wes", PASSWORD, "admin");
        assertThat(send("POST", "access/tokens", "{\"name\": \"of-wes\", \"roles\": [\"viewer\"]}", basic("wes")))
                .isEqualTo(201);
        openAs("ann", PASSWORD, "access");
        browser.click("button[aria-label='Remove wes']");
        browser.see("dialog p", "of-wes");
        browser.see("dialog input[name=tokens]:invalid");
        browser.click("dialog input[value=revoke]");
        browser.screenshot("remove-user");
        browser.click("dialog button.danger");
        browser.awaitAbsent("th", "wes");
        browser.click("main nav a", "Tokens");
        browser.see("#tokens-only");
        browser.awaitAbsent("th", "of-wes");
    }

    @Test
    @Tag("long")
    void a_user_without_cluster_permission_sees_only_their_namespaces() throws Exception {
        putUser("sam", PASSWORD, "service:orders");
        openAs("sam", PASSWORD, "home");
        browser.see(".own-names a", "orders");
        browser.awaitAbsent("nav.main", "Clients");
        browser.run("location.hash = '#/sessions'");
        browser.see("main .banner.bad", "requires the permission “read server”");
        browser.see("#health", "No problems in your namespaces");
        browser.screenshot("not-shown");
        go("config");
        browser.see("[role=treeitem]", "pool.max");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 403"));
    }

    @Test
    void a_token_is_shown_once_and_works_until_it_is_revoked() throws Exception {
        openAs("ann", PASSWORD, "access/tokens");
        browser.click("#new-token");
        browser.fill("dialog input[name=name]", "billing");
        browser.click("dialog button.primary");
        browser.see("dialog .banner.bad", "Select a namespace");
        browser.click("dialog input[name=namespace][value=orders]");
        browser.screenshot("new-token");
        browser.click("dialog button.primary");
        String token = "Bearer " + browser.see("#token").getDomProperty("value");
        browser.screenshot("token");
        browser.click("#copy");
        browser.see(".toast", "Copied");
        browser.click("dialog button.primary");
        assertThat(send("GET", "namespaces/orders/keys/pool.max", "", token)).isEqualTo(200);
        assertThat(send("GET", "namespaces/payroll/keys/api-key", "", token)).isEqualTo(403);
        browser.see("td .badge", "reader:orders");
        browser.click("button[aria-label='Revoke billing']");
        browser.click("dialog button.danger");
        browser.awaitAbsent("th", "billing");
        assertThat(send("GET", "namespaces/orders/keys/pool.max", "", token)).isEqualTo(401);
    }

    @Test
    @Tag("long")
    void a_rotated_token_accepts_both_secrets_until_the_overlap_is_ended() throws Exception {
        String key = "namespaces/orders/keys/pool.max";
        openAs("ann", PASSWORD, "access/tokens");
        browser.click("#new-token");
        browser.fill("dialog input[name=name]", "shipping");
        browser.click("dialog summary");
        browser.click("dialog input[value=service]");
        browser.click("dialog button.primary");
        String previous = "Bearer " + browser.see("#token").getDomProperty("value");
        browser.click("dialog button.primary");
        assertThat(send("POST", "leases", "{\"ttlMs\": 40000}", previous)).isEqualTo(201);

        browser.click("button[aria-label='Rotate shipping']");
        browser.see("dialog select[name=overlap]");
        browser.screenshot("rotate-token");
        browser.click("dialog button.primary");
        String current = "Bearer " + browser.see("#token").getDomProperty("value");
        browser.see("dialog p", "Previous secret valid until");
        browser.click("dialog button.primary");
        browser.see("td .badge", "in use");
        browser.screenshot("token-overlap");
        assertThat(send("GET", key, "", previous)).isEqualTo(200);

        browser.click("button[aria-label='End overlap shipping']");
        browser.see("dialog", "still in use");
        browser.click("dialog button.danger");
        browser.awaitAbsent("td", "Previous secret");
        assertThat(send("GET", key, "", previous)).isEqualTo(401);
        assertThat(send("GET", key, "", current)).isEqualTo(200);
    }

    @Test
    @Tag("long")
    void sign_out_covers_linked_accounts_and_their_remaining_tokens_are_listed() throws Exception {
        putUser("sid", PASSWORD, "viewer");
        putUser("sid-adm", PASSWORD, "viewer");
        String sid = basic("sid");
        assertThat(send("POST", "access/tokens", "{\"name\": \"sids-shop\", \"roles\": [\"viewer\"]}", sid))
                .isEqualTo(201);
        openAs("ann", PASSWORD, "access/users");
        browser.click("button[aria-label='Edit sid-adm']");
        browser.choose("dialog select[name=same]", "sid");
        browser.screenshot("same-person");
        browser.click("dialog button.primary");
        browser.see("td", "linked to sid");
        browser.click("button[aria-label='Sign out sid']");
        browser.see("dialog h2", "sid, sid-adm");
        browser.click("dialog input[name=disable]");
        browser.click("dialog input[value=keep]");
        browser.screenshot("sign-out");
        browser.click("dialog button.danger");
        browser.see(".toast", "Signed out: sid, sid-adm");
        assertThat(send("GET", "namespaces", "", sid)).isEqualTo(401);

        browser.click("main nav a", "Tokens");
        browser.click("#tokens-only label", "creator deleted");
        browser.see("td .badge", "deleted");
        browser.see("th", "sids-shop");
        browser.screenshot("tokens-left");
    }

    @Test
    @Tag("long")
    void unpublished_edits_survive_session_expiry() throws Exception {
        putUser("eva", PASSWORD, "editor");
        openAs("eva", PASSWORD, "config/orders/pool.max");
        browser.seeEditorText("17");
        browser.see("#publish");
        browser.write("18");
        browser.click("#publish");
        browser.see("dialog output", "eva");
        putUser("eva", "another horse", "editor");
        browser.see(".door", "Your session has expired");
        browser.screenshot("sign-in-again");
        assertThat(browser.focusIsOn(".door input[name=password]")).isTrue();
        browser.press("another horse", Keys.ENTER);
        browser.awaitAbsent(".door", "");
        browser.click("#publish-now");
        browser.see("main", "by eva");
        browser.seeEditorText("18");
        putUser("eva", PASSWORD, "editor");
        openAs("ann", PASSWORD, "config/orders/pool.max");
        browser.click("#tab-history");
        browser.click(".trail a");
        browser.see("td", "eva");
        browser.click("td a", "config:orders/pool.max");
        browser.seeEditorText("18");
        browser.write("17");
        browser.click("#publish");
        browser.click("#publish-now");
        browser.see("main", "by ann");
    }

    /** Replaces the cookie, as a sign-in in another tab does. */
    private void signInElsewhere(String name) {
        browser.run("""
                await fetch('api/v1/access/sign-in', {
                  method: 'POST',
                  headers: { 'Content-Type': 'application/json' },
                  body: JSON.stringify({ user: args[0], password: args[1] }),
                });
                """, name, PASSWORD);
    }

    @Test
    void a_change_is_not_published_as_a_user_other_than_the_confirmed_author() throws Exception {
        putUser("uma", PASSWORD, "editor");
        ConcurrentEditor ann = others.as("ann", PASSWORD);
        ann.publish("authors", "pool", "one");
        openAs("uma", PASSWORD, "config/authors/pool");
        browser.see("#publish");
        browser.write("two");
        browser.click("#publish");
        browser.see("dialog output", "uma");
        signInElsewhere("ann");
        browser.click("#publish-now");
        browser.see("#account", "ann");
        browser.see("#meta", "Version 1");
        browser.awaitAbsent("main .badge", "edited");
        assertThat(ann.text("authors", "pool")).isEqualTo("one");
    }

    @Test
    void the_next_user_of_an_expired_page_sees_no_values_or_edits_of_the_previous_one() throws Exception {
        others.as("ann", PASSWORD).publish("salaries", "ceo", "a-million");
        putUser("pia", PASSWORD, "editor");
        putUser("ned", PASSWORD, "reader:orders");
        openAs("pia", PASSWORD, "config/salaries/ceo");
        browser.see("#publish");
        browser.write("two-million");
        browser.see("main .badge", "edited");
        browser.run("window.previousUsersPage = true;");
        putUser("pia", "another horse", "editor");
        signIn("ned", PASSWORD);
        browser.see("#account", "ned");
        browser.see("main .banner.bad");
        assertThat(browser.run("return window.previousUsersPage")).isNull();
        assertThat(browser.run("return document.body.innerHTML + JSON.stringify([localStorage, sessionStorage])"))
                .asString()
                .doesNotContain("million");
        browser.openUntouched("about:blank");
        assertThat(browser.consoleErrors()).allMatch(error -> error.matches(".*status of 40[13].*"));
    }

    @Test
    void a_disabled_user_learns_that_an_administrator_may_have_ended_their_access() throws Exception {
        putUser("dan", PASSWORD, "viewer");
        openAs("dan", PASSWORD, "config/orders/pool.max");
        browser.see("#fixed");
        assertThat(send("PUT", "access/users/dan", "{\"disabled\": true}", administrator()))
                .isEqualTo(200);
        browser.see(".door", "or an administrator has ended your access");
        signIn("dan", PASSWORD);
        browser.see(".door .banner.bad", "an administrator may have ended your access");
        browser.openUntouched("about:blank");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 401"));
    }

    @Test
    void signing_out_clears_the_other_tabs() {
        openAs("ann", PASSWORD, "tree?path=/config/orders/pool.max");
        browser.see("main pre");
        browser.openTab(address(1, "home"), true);
        browser.inEachTab(() -> {
            browser.click("#account");
            browser.click("#sign-out");
            browser.see(".door");
        });
        browser.see(".door");
        browser.await("return !document.querySelector('main')");
    }

    @Test
    void a_protected_znode_is_shown_only_after_an_administrator_overrides_its_acl() throws Exception {
        try (ZooKeeper owner = StockClients.connect(cluster.server(1))) {
            owner.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            owner.create("/vault", "gold".getBytes(StandardCharsets.UTF_8), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        }
        openAs("ann", PASSWORD, "tree?path=/vault");
        browser.see("main .banner.bad", "protected by an ACL");
        browser.click("#override-acl");
        browser.see("main pre", "gold");
        browser.screenshot("override-acl");
        browser.click("#edit");
        browser.write("silver");
        browser.click("#save-znode");
        browser.see(".toast", "Saved");
        go("access");
        browser.click("main nav a[href$=audit]");
        browser.see("td", "PUT /api/v1/tree /vault");
        go("tree");
        browser.click("main li a", "vault");
        browser.see("main .banner.bad", "protected by an ACL");
        browser.openUntouched("about:blank");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 403"));
    }

    @Test
    void a_tab_shows_the_current_user_when_it_becomes_visible() throws Exception {
        putUser("val", PASSWORD, "viewer");
        openAs("val", PASSWORD, "config/orders");
        signInElsewhere("ann");
        browser.run("document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));");
        browser.see("#account", "ann");
    }

    @Test
    void export_and_comparison_warn_that_they_omit_unreadable_keys() throws Exception {
        ConcurrentEditor ann = others.as("ann", PASSWORD);
        for (String namespace : List.of("web-dev", "web-prod")) {
            ann.publishTogether(namespace, List.of("ui/theme", "db/url"));
        }
        ann.send("PUT", "access/roles/web", "{'rules': ['read web-dev/', 'write web-dev/', 'read web-prod/ui/']}");
        putUser("wes", PASSWORD, "web");
        openAs("wes", PASSWORD, "config/web-prod?tab=compare");
        browser.see("#panel-compare .banner.warn", "only part of web-prod");
        browser.see(".copy-to", "web-dev");
        browser.awaitAbsent("button.mirror", ""); // it would delete db/url, which only looks absent from web-prod
        browser.click("#export");
        browser.see("dialog .banner.warn", "only part of web-prod");
        browser.awaitAbsent(".banner.warn", "web-dev");
        browser.openUntouched("about:blank");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 403"));
    }

    @Test
    void a_rollback_warns_that_it_may_include_unreadable_keys() throws Exception {
        ConcurrentEditor ann = others.as("ann", PASSWORD);
        ann.publishTogether("kiosk", List.of("ui/theme", "db/url"));
        ann.send("PUT", "access/roles/kiosk", "{'rules': ['read kiosk/ui/', 'write kiosk/']}");
        putUser("kim", PASSWORD, "kiosk");
        openAs("kim", PASSWORD, "config/kiosk?tab=releases");
        browser.click("#releases .undo");
        browser.see("dialog .banner.warn", "may include keys that are not shown");
        browser.openUntouched("about:blank");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 403"));
    }

    @Test
    void a_page_drops_its_values_when_its_permission_is_revoked() throws Exception {
        ConcurrentEditor ann = others.as("ann", PASSWORD);
        ann.send("PUT", "tree?path=/shelf", "stocked");
        ann.send("PUT", "access/roles/shelf", "{'rules': ['read path:/shelf', 'read orders/']}");
        putUser("sal", PASSWORD, "shelf");
        openAs("sal", PASSWORD, "tree?path=/shelf");
        browser.see("main pre", "stocked");
        ann.send("PUT", "access/roles/shelf", "{'rules': ['read orders/']}");
        browser.see("main .banner.bad", "path:/shelf");
        browser.awaitAbsent("main pre", "");
        open("config/orders/pool.max");
        browser.see("#fixed");
        ann.send("PUT", "access/roles/shelf", "{'rules': ['read orders/proxied']}");
        browser.see("main .banner.bad", "pool.max");
        browser.awaitAbsent("#fixed", "");
        browser.openUntouched("about:blank");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 403"));
    }

    @Test
    @Tag("long")
    void a_removed_user_can_download_unpublished_edits() throws Exception {
        putUser("tom", PASSWORD, "editor");
        openAs("tom", PASSWORD, "config/orders/pool.max");
        browser.see("#publish");
        browser.write("hours of work");
        browser.see("main .badge", "edited");
        assertThat(send("DELETE", "access/users/tom", "", administrator())).isEqualTo(204);
        browser.see(".door #unsaved", "Your edits to pool.max are not published");
        browser.screenshot("removed");
        browser.run("URL.createObjectURL = blob => { window.saved = blob; return '#'; };");
        browser.click(".door #unsaved button");
        assertThat(browser.run("return window.saved.text()")).isEqualTo("hours of work");
    }

    @Test
    void audit_records_are_filtered_by_case_insensitive_substring_and_exported() throws Exception {
        putUser("zoe", PASSWORD, "editor");
        openAs("ann", PASSWORD, "access/audit");
        browser.fill("main input[name=target]", "ZOE");
        browser.press(Keys.ENTER);
        browser.see("td", "user zoe");
        browser.awaitAbsent("td", "session");
        browser.fill("main input[name=who]", "AN");
        browser.press(Keys.ENTER);
        browser.see("td", "user zoe");
        browser.run(
                "const make = URL.createObjectURL; URL.createObjectURL = blob => { window.saved = blob; return make(blob); };");
        browser.click("#audit-download");
        browser.click("#audit-csv");
        browser.see(".toast", "Exported ");
        assertThat((String) browser.run(
                        "return new TextDecoder('utf-8', { ignoreBOM: true }).decode(await saved.arrayBuffer())"))
                .startsWith("\ufeffTime,User,IP address,")
                .contains(",ann,127.0.0.1,http,")
                .doesNotContain("orders/proxied");
    }

    @Test
    void the_audit_log_names_the_action_its_keys_and_a_revoked_token() throws Exception {
        ConcurrentEditor ann = others.as("ann", PASSWORD);
        ann.publish("trial", "size", "1");
        JsonObject token = ann.send("POST", "access/tokens", "{'name': 'deployer', 'roles': ['admin']}");
        String deployer = "Bearer " + token.getString("token");
        String gray = "{\"percent\": 10, \"changes\": [{\"key\": \"size\", \"value\": \"2\"}]}";
        send("POST", "namespaces/trial/gray", gray, deployer);
        send("DELETE", "namespaces/trial/gray/1", "", deployer);
        send("POST", "namespaces/trial/gray", gray, deployer);
        send("POST", "namespaces/trial/gray/2/promote", "{}", deployer);
        send("DELETE", "access/tokens/" + token.getString("id"), "", administrator());
        String name = "deployer (token " + token.getString("id") + ")";

        openAs("ann", PASSWORD, "access/audit");
        assertThat(browser.see("main tr", "revoke").getText()).contains(name);
        assertThat(
                        browser.run(
                                "return [...document.querySelectorAll('main [name=action] option')].slice(1).map(o => o.value)"))
                .isEqualTo(AuditRecord.ACTIONS);
        browser.awaitAbsent("main option", "did.");

        browser.fill("main input[name=target]", "trial/size");
        browser.press(Keys.ENTER);
        browser.awaitAbsent("main td", "revoke");
        assertThat(browser.see("main tr", "abort").getText()).contains(name, "gray release 1", "size");
        assertThat(browser.see("main tr", "promote").getText()).contains(name, "gray release 2", "size");
        browser.screenshot("audit-gray");

        browser.click("#audit-download");
        browser.click("#audit-csv");
        Path csv = dir.resolve("audit-" + LocalDate.now(ZoneId.systemDefault()) + ".csv");
        Waiting.until("the CSV file is saved", () -> Files.exists(csv));
        assertThat(Files.readAllLines(csv))
                .anyMatch(line -> line.contains(name + ",127.0.0.1,http,abort,") && line.endsWith(",trial/size"));
    }

    @Test
    @Tag("long")
    void audit_filters_by_action_and_time_survive_a_reload() throws Exception {
        putUser("yan", PASSWORD, "editor");
        assertThat(send("DELETE", "access/users/yan", "", administrator())).isEqualTo(204);
        openAs("ann", PASSWORD, "access/audit");
        browser.fill("main input[name=target]", "yan");
        browser.choose("main select[name=action]", "delete");
        browser.choose("main input[name=since]", "2020-01-01T00:00");
        browser.click("main form button[type=submit]");
        browser.awaitAbsent("main td", "create");
        browser.see("main td", "user yan");
        browser.screenshot("audit-filtered");
        browser.reload();
        browser.see("main td", "user yan");
        browser.awaitAbsent("main td", "create");
        assertThat(browser.run("return document.querySelector('main select[name=action]').value"))
                .isEqualTo("delete");
        assertThat(browser.run("return document.querySelector('main input[name=since]').value"))
                .isEqualTo("2020-01-01T00:00");
        browser.choose("main input[name=until]", "2020-01-02T00:00");
        browser.click("main form button[type=submit]");
        browser.see("main", "No records.");
    }

    /** The sign-in page shows the theme selector directly, and other pages in a menu. */
    private void setTheme(String theme, String header) {
        if (header.equals(SIGN_IN_PAGE)) {
            browser.choose(SIGN_IN_PAGE + " select[name=theme]", theme);
        } else {
            setTheme(theme);
        }
    }

    private void checkInBothThemes(String what, String screenshot, String theme, String otherTheme, String header)
            throws IOException {
        AccessibilityCheck accessibility = new AccessibilityCheck(browser);
        setTheme(theme, header);
        accessibility.check(what + ", " + theme, screenshot + "-" + theme);
        setTheme(otherTheme, header);
        accessibility.checkContrast(what + ", " + otherTheme);
    }

    @Test
    void english_sign_in_and_access_pages_pass_axe() throws IOException {
        checkPages("en", "Sign in", "light", "dark");
    }

    @Test
    @Tag("long")
    void chinese_sign_in_and_access_pages_pass_axe() throws IOException {
        checkPages("zh", "登录", "dark", "light");
    }

    private void checkPages(String language, String title, String theme, String otherTheme) throws IOException {
        browser.forgetCookies();
        open("access/users");
        browser.choose(SIGN_IN_PAGE + " select[name=language]", language);
        browser.see(".door h1", title);
        checkInBothThemes("sign in, " + language, "door-" + language, theme, otherTheme, SIGN_IN_PAGE);
        signIn("ann", PASSWORD);
        browser.see("#account", "ann");
        for (String part : PARTS) {
            browser.run("location.hash = '#/access/' + args[0];", part);
            browser.see(".tabs a[aria-current][href$='" + part + "']");
            checkInBothThemes(part + ", " + language, "access-" + part + "-" + language, theme, otherTheme, "header");
        }
        setLanguage("en", "Home");
        setTheme("auto");
    }
}
