package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.testing.e2e.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** Changes that need a user's attention: failed rollouts, rejected values, gates, schedules and review requests. */
@Tag("e2e")
@TestMethodOrder(OrderAnnotation.class)
class PendingWorkIT extends FleetTestBase {
    private static final String KEY = "pool.max";
    private static final int INSTANCES = 4;
    private static final int POOL_MAX = 100;

    PendingWorkIT() {
        super(INSTANCES);
    }

    /** Creates a namespace whose instances reject a large pool. */
    private void subscribe(String namespace) throws Exception {
        ann.publish(namespace, KEY, "10");
        for (ConfigClient client : clients) {
            ConfigView view = client.view(namespace).ready(Waiting.DEADLINE);
            view.onChange(change -> {
                if (Integer.parseInt(view.getString(KEY, "0")) > POOL_MAX) {
                    view.refuse(KEY, "exceeds the connection limit");
                }
            });
        }
    }

    private void startRollout(String namespace, String key, String value, String plan) throws Exception {
        ann.send(
                "POST",
                "namespaces/" + namespace + "/rollouts",
                "{'changes': [{'key': '%s', 'value': '%s'}], %s}".formatted(key, value, plan));
    }

    private void schedule(String namespace, String key, int days) throws Exception {
        startRollout(
                namespace, key, "on", "'steps': [], 'at': '" + Instant.now().plus(Duration.ofDays(days)) + "'");
    }

    private void requestReview(String namespace) throws Exception {
        ann.publish(namespace, "limit", "400");
        ann.send("PUT", "namespaces/" + namespace + "/settings", "{'review': true}");
        anna.send(
                "POST",
                "namespaces/" + namespace + "/drafts",
                "{'comment': 'Black Friday', 'changes': [{'key': 'limit', 'value': '500'}, {'key': 'retries', 'value': '3'}]}");
    }

    private void editRow(String key, String value) {
        browser.click("#keys button[title='Edit " + key + "']");
        browser.fill("#keys textarea", value);
        browser.press(Keys.ENTER);
    }

    private void checkAccessibility(String screenshot) throws Exception {
        new AccessibilityCheck(browser).checkBothThemes(screenshot);
    }

    @Test
    @Order(1) // so that the illustration shows no other test's namespaces
    void home_links_to_every_kind_of_pending_work() throws Exception {
        subscribe("orders");
        subscribe("search");
        subscribe("billing");
        ann.publish("orders", "banner", "off");
        schedule("orders", "banner", 2);
        startRollout("orders", KEY, "500", "'steps': ['1', '50%'], 'comment': 'larger pool'");
        startRollout("search", KEY, "20", "'steps': ['1', '50%'], 'holdMs': 3600000");
        ann.publish("billing", KEY, "900");
        requestReview("payments");

        open("home");
        browser.see(".attention li.bad", "rejected pool.max");
        browser.see(".attention li.bad", "Rejected by 4 instances");
        browser.see(".attention li", "Step 1 of 3");
        browser.see(".attention li", "payments: review of 2 keys requested by anna");
        browser.see(".attention li", "orders: Scheduled release 1");
        assertThat(browser.see(".attention").getText()).doesNotContain("latchkey rollout");
        browser.see("#health.bad", "Needs attention: 3");
        checkAccessibility("home-attention");
        browser.illustrate("admin-ui-home");

        browser.click(".attention a", "billing/pool.max");
        browser.see("#panel-delivery", "4 rejected");
        open("config/billing");
        browser.see("#keys .badge.bad", "4 rejected");
        open("home");
        browser.click(".attention a", "orders: Rollout 2");
        browser.see("main .outcome", "exceeds the connection limit");
        browser.see("#keys .badge", "scheduled");
        checkAccessibility("rollout-failed");
        browser.illustrate("admin-ui-rollout");
        browser.click("button[name=dismiss]");
        browser.reload();
        browser.see(".rollout-header", "Scheduled release 1");
        browser.awaitAbsent("main .outcome", "");
    }

    @Test
    @Tag("long")
    void a_failed_rollout_is_edited_retried_and_promoted_after_its_gate() throws Exception {
        subscribe("retried");
        startRollout("retried", KEY, "500", "'steps': ['1', 'gate', '50%', 'gate'], 'holdMs': 1000");
        open("config/retried");
        browser.click("button[name=retry]");
        browser.click("#publish-now", "Start rollout");
        browser.see("#arriving .rollout-header", "Rollout 2");
        browser.see("#arriving .changes", "10 → 500");

        browser.click("#arriving button[name=edit]");
        browser.fill("dialog textarea", "50");
        browser.see("dialog .plan", "10 →");
        browser.see("#publish-now:enabled");
        checkAccessibility("rollout-retry");
        browser.click("#publish-now", "Start rollout");
        browser.see("#arriving .outcome", "Waiting at a manual gate");
        checkAccessibility("rollout-gate");
        browser.click("#arriving button[name=pause]", "Continue");
        browser.see("#arriving .rollout-header", "Step 4 of 5");
        browser.click("#arriving button[name=promote]");
        browser.click("#publish-now");

        browser.see("#arriving .outcome", "applied by all instances");
        assertThat(ann.text("retried", KEY)).isEqualTo("50");
    }

    @Test
    @Tag("long")
    void rejected_inline_edit_can_be_rolled_back_from_the_delivery_status() throws Exception {
        subscribe("undone");
        open("config/undone");
        editRow(KEY, "500");
        browser.click("#publish-edits");
        browser.click("#publish-now");
        browser.see("#arriving .outcome.bad", "4 of 4 instances rejected");
        checkAccessibility("outcome-rejected");

        browser.click("#arriving button[name=undo]");
        browser.click("#publish-now");

        browser.see("#arriving .outcome.ok");
        assertThat(ann.text("undone", KEY)).isEqualTo("10");
    }

    @Test
    void promoting_a_rejected_gray_value_requires_an_override() throws Exception {
        subscribe("forced");
        ann.send(
                "POST",
                "namespaces/forced/gray",
                "{'changes': [{'key': '%s', 'value': '%d'}], 'addresses': ['127.0.0.1']}".formatted(KEY, POOL_MAX + 1));
        open("config/forced/" + KEY);
        browser.see(".gray .state.refused");

        browser.click(".gray button.primary");
        browser.click("#publish-now");
        browser.see("dialog [role=alert]", "rejected these values");
        assertThat(ann.text("forced", KEY)).isEqualTo("10");

        browser.click("dialog input[name=override]");
        browser.fill("dialog input[name=comment]", "the limit was raised");
        browser.click("#publish-now");
        browser.see("#arriving .outcome.bad");
        assertThat(ann.text("forced", KEY)).isEqualTo(String.valueOf(POOL_MAX + 1));
    }

    @Test
    @Tag("long")
    void a_release_after_which_an_instance_crashed_is_rolled_back_from_home() throws Exception {
        ann.publish("fatal", KEY, "10");
        String path = "namespaces/fatal/subscriptions";
        String instance = "{'id': 'subscription-1', 'instance': 'web-1', 'application': 'web', ";
        String cursor = ann.send("POST", path, instance + "'sequence': 1}").getString("cursor");
        ann.send("POST", path, instance + "'sequence': 2, 'waitMs': 0, 'cursor': '" + cursor + "'}");
        ann.publish("fatal", KEY, "0");

        open("config/fatal");
        browser.see("#keys .badge.bad", "1 crashed");
        browser.click("#health.bad");
        browser.click("#attention .undo");
        browser.click("#publish-now");

        browser.awaitAbsent("main .banner", "crashed");
        browser.see("#releases", "0 → 10");
        assertThat(ann.text("fatal", KEY)).isEqualTo("10");
    }

    @Test
    @Tag("long")
    void publishing_values_that_the_server_already_has_shows_their_delivery_status() throws Exception {
        subscribe("repeated");
        open("config/repeated");
        editRow(KEY, "20");
        browser.click("#publish-edits");
        browser.see("#recipients");
        ann.publish("repeated", KEY, "20");

        browser.click("#publish-now");

        browser.see("#arriving .outcome.ok", "applied by all instances");
        browser.awaitAbsent("#edits", "unpublished");
    }

    @Test
    @Tag("long")
    void a_key_is_not_shown_as_rejected_because_of_another_key_in_its_release() throws Exception {
        subscribe("siblings");
        ann.send(
                "POST",
                "namespaces/siblings/releases",
                "{'changes': [{'key': 'pool.max', 'value': '500'}, {'key': 'retries', 'value': '3'}]}");

        open("config/siblings/pool.max?tab=delivery");
        browser.see("#panel-delivery", "4 rejected");
        open("config/siblings/retries?tab=delivery");
        assertThat(browser.see("#panel-delivery", "4 of 4").getText()).doesNotContain("rejected");
    }

    @Test
    @Tag("long")
    void a_release_is_rolled_back_after_a_later_change_only_with_confirmation() throws Exception {
        ann.publish("later", "a", "0");
        ann.publishTogether("later", List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n"));
        anna.publish("later", "a", "2");
        open("config/later?tab=releases");
        browser.see("#releases");
        checkAccessibility("releases");

        browser.click("#releases .undo[aria-label$=' 2']");
        browser.see("dialog .banner:has([name=overwrite]:invalid)", "Later changes by anna: a");
        browser.seeDiff("2", "0");
        browser.see("dialog", "1 changed, 0 new, 13 deleted");
        checkAccessibility("rollback-late");
        browser.click("dialog input[name=overwrite]");
        browser.click("#publish-now");

        browser.see("#releases .badge", "rollback");
        assertThat(ann.text("later", "a")).isEqualTo("0");
        assertThat(ann.has("later", "b")).isFalse();
    }

    @Test
    void the_author_of_a_declined_request_is_notified_and_removes_one_key() throws Exception {
        ann.publish("trimmed", "limit", "1");
        ann.send("PUT", "namespaces/trimmed/settings", "{'review': true}");
        String changes = "{'changes': [{'key': 'extra', 'value': '3'}, {'key': 'limit', 'value': '2'}]}";
        int version = ann.send("POST", "namespaces/trimmed/drafts", changes)
                .getJsonArray("drafts")
                .getJsonObject(0)
                .getInteger("version");
        anna.send(
                "POST",
                "namespaces/trimmed/declines",
                "{'comment': 'only the limit', 'drafts': [{'key': 'extra', 'version': " + version + "}]}");
        open("home");
        browser.click("#attention a", "trimmed");

        browser.click("#drafts button[aria-label='Remove extra from the request']");
        browser.see("dialog", "The other keys stay in the request");
        browser.click("dialog button[type=submit]");

        browser.awaitAbsent("#drafts", "extra");
        browser.see("#drafts .plan", "1 → 2");
        browser.click("#drafts button[name=discard]");
        browser.click("dialog button[type=submit]");
        browser.awaitAbsent("#drafts", "");
    }

    @Test
    void review_request_is_declined_and_approved_and_is_published_in_part_only_without_review() throws Exception {
        requestReview("bank");
        ann.send(
                "POST",
                "namespaces/bank/descriptions",
                "{'changes': [{'key': 'limit', 'description': 'Never above 450'}]}");
        open("config/bank?tab=drafts");
        browser.see("#drafts .request:only-child", "400 → 500");
        browser.see("#drafts th", "Never above 450");
        browser.see("#tab-drafts .count", "1");
        browser.awaitAbsent("#drafts button[name=remove]", "");
        checkAccessibility("review-request");

        browser.click("#drafts button[name=decline]");
        browser.fill("dialog input[name=comment]", "too high");
        browser.press(Keys.ENTER);
        browser.see("#drafts .badge", "declined by ann: “too high”");
        browser.click("#drafts button[name=approve]");
        browser.click("#publish-now", "Approve");
        browser.see("#drafts .badge", "approved by ann");

        browser.click("#drafts button[name=publish]");
        browser.see("dialog .plan", "retries");
        browser.awaitAbsent("dialog input[aria-label=retries]", "");
        browser.press(Keys.ESCAPE);

        ann.send("PUT", "namespaces/bank/settings", "{'review': false, 'override': true, 'comment': 'test'}");
        browser.click("#drafts button[name=publish]");
        browser.click("dialog input[aria-label=retries]");
        browser.see("dialog .banner:has([name=partial]:invalid)", "These drafts remain: retries");
        checkAccessibility("review-partial");
        browser.click("dialog input[name=partial]");
        browser.click("#publish-now");
        browser.awaitAbsent("#drafts", "limit");
        assertThat(ann.send("GET", "namespaces/bank/keys/limit", "").getString("comment"))
                .isEqualTo("Black Friday");
        assertThat(ann.has("bank", "retries")).isFalse();
    }

    @Test
    @Tag("long")
    void required_rollout_plan_is_configured_in_the_settings_and_enforced_on_publish() throws Exception {
        subscribe("shop");
        open("config/shop");
        browser.click("#namespace-menu");
        browser.click("[role=menuitem]", "Settings");
        browser.click("dialog input[name=planned]");
        browser.fill("dialog input[name=steps]", "1, gate, 50%");
        browser.click("dialog input[name=required]");
        checkAccessibility("settings-plan");
        browser.see("dialog input[name=rolloutOverlays]:checked");
        browser.click("dialog button[type=submit]");
        browser.see(".toast", "were saved");

        editRow(KEY, "20");
        browser.awaitAbsent(".toast", "");
        browser.click("#publish-edits");
        browser.see("#steps-preview", "Manual gate");
        browser.see("#all:disabled");
        checkAccessibility("required-rollout");
        browser.illustrate("admin-ui-confirm");
        browser.fill("dialog input[name=steps]", "50%");
        browser.see("dialog .banner.bad", "the steps must include 1,gate,50%,all");
        browser.click("dialog input[name=override]");
        browser.fill("dialog input[name=comment]", "incident");
        browser.click("#all");
        browser.click("#publish-now");
        browser.click("#arrived");

        browser.click("#tab-releases");
        browser.see("#releases", "rollout bypassed by ann");
    }

    @Test
    @Tag("long")
    void scheduled_changes_are_collapsed_so_that_the_key_table_stays_visible() throws Exception {
        ann.publish("planned", KEY, "10");
        for (int day = 1; day <= 4; day++) {
            schedule("planned", "flag-" + day, day);
        }

        open("config/planned");
        browser.see(".rollout-header", "flag-4");

        browser.see("#keys th", KEY);
        assertThat(browser.run("return document.querySelector('#keys').getBoundingClientRect().top < innerHeight / 2"))
                .isEqualTo(true);
        checkAccessibility("schedules");
        browser.click("button[name=details]");
        browser.see(".rollout-body", "(none) → on");
    }

    @Test
    @Tag("long")
    void inline_edit_preserves_pasted_line_breaks_and_is_syntax_checked() throws Exception {
        ann.publish("pasted", "cert", "none");
        ann.publish("pasted", "rates.json", "{}");
        open("config/pasted");
        editRow("cert", "-----BEGIN-----\nMIIB\n-----END-----");
        editRow("rates.json", "{\"dhl\": 5,");

        browser.click("#publish-edits");
        browser.see("#findings.warn", "rates.json: Line 1");
        browser.click("#publish-now");

        browser.see(".toast", "Published 2 changes to pasted");
        assertThat(ann.text("pasted", "cert")).isEqualTo("-----BEGIN-----\nMIIB\n-----END-----");
    }

    @Test
    @Tag("long")
    void an_http_subscriber_is_found_by_the_search_and_listed_as_a_client() throws Exception {
        ann.publish("polled", KEY, "10");
        open("home");
        browser.see("#find");
        ann.send(
                "POST",
                "namespaces/polled/subscriptions",
                "{'id': 'subscription-1', 'application': 'web', 'instance': 'web-4', 'sequence': 1}");

        browser.pressWithControl("k");
        browser.fill("dialog input", "web-4");
        browser.click("[role=option]", "web-4");

        browser.see("#sessions tbody tr:only-child", "polled");
        browser.screenshot("clients-http");
    }

    @Test
    @Tag("long")
    void link_to_a_missing_namespace_shows_a_not_found_page() {
        open("config/misspelled");

        browser.see("h1", "Namespace misspelled not found");
        assertThat(browser.consoleErrors()).allMatch(error -> error.matches(".*/namespaces/misspelled/.* 404 .*"));
    }
}
