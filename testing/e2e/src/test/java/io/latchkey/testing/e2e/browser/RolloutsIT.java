package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** Rollouts in the admin UI, with real instances. Holds last an hour unless a test waits for completion. */
@Tag("long")
@TestMethodOrder(OrderAnnotation.class)
class RolloutsIT extends BrowserTestBase {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final String KEY = "pool.max";
    private static final String PASSWORD = "correct horse";
    private static final int INSTANCES = 4;

    private final List<ConfigClient> clients = new ArrayList<>();
    private final List<ConfigView> views = new ArrayList<>();

    RolloutsIT() {
        super(1, "adminKeyRequired: false");
    }

    @BeforeAll
    void connectInstances() {
        for (int i = 1; i <= INSTANCES; i++) {
            clients.add(ConfigClient.connect(ClientOptions.builder(cluster.server(1))
                    .connectTimeout(LONG)
                    .sessionTimeout(LONG)
                    .application("orders")
                    .owner("pod-" + i)
                    .build()));
        }
        open("home");
        browser.run("localStorage.setItem('latchkey.author', 'Ann')");
    }

    @AfterEach
    void unsubscribe() {
        views.forEach(ConfigView::close);
        views.clear();
    }

    @AfterAll
    void disconnectInstances() {
        clients.forEach(ConfigClient::close);
    }

    private void subscribe(String namespace) throws Exception {
        others.publish(namespace, KEY, "10");
        for (ConfigClient client : clients) {
            views.add(client.view(namespace).ready(LONG));
        }
    }

    private List<Integer> instancesWith(String value) {
        return IntStream.range(0, INSTANCES)
                .filter(i -> views.get(i).getString(KEY, "").equals(value))
                .boxed()
                .toList();
    }

    private void awaitInstancesWith(String value, int count) {
        browser.until(
                count + " instances have " + value, () -> instancesWith(value).size() == count);
    }

    private void openPublishDialog(String namespace, String value) {
        openKey(namespace, KEY);
        browser.write(value);
        browser.click("#publish");
        browser.see("#recipients", "4 of 4");
    }

    private void chooseSteps(String steps, String unit) {
        browser.click("#stepped");
        browser.fill("dialog input[name=steps]", steps);
        browser.fill("dialog input[name=hold]", "1");
        browser.choose("dialog select[name=unit]", unit);
    }

    /** Waits for the first hold, and returns the index of its only instance. */
    private int awaitCanary(String value) {
        browser.see(".rollout [role=timer]");
        awaitInstancesWith(value, 1);
        return instancesWith(value).get(0);
    }

    private void closeDialog() {
        browser.click("#arrived");
        browser.awaitAbsent("dialog", "");
    }

    private void checkAccessibility(String screenshot) throws Exception {
        new AccessibilityCheck(browser).checkBothThemes(screenshot);
    }

    @Test
    void rollout_without_instances_is_shown_as_unverified() throws Exception {
        others.publish("idle", KEY, "10");
        openKey("idle", KEY);
        browser.write("20");
        browser.click("#publish");
        chooseSteps("all", "seconds");
        browser.click("dialog input[name=unverified]");
        browser.see("dialog .banner", "may complete unverified");
        browser.click("#publish-now", "Start rollout");

        browser.see("#arriving .rollout-header .badge.warn", "completed · unverified");
        closeDialog();
    }

    @Test
    void healthy_rollout_reaches_all_instances() throws Exception {
        subscribe("good");
        openPublishDialog("good", "20");
        chooseSteps("half", "seconds");
        browser.see("dialog input[name=steps]:invalid");
        browser.see("#publish-now:disabled");
        browser.fill("dialog input[name=steps]", "10, 50, 100");
        browser.see("dialog .banner:has([name=uncanaried]:invalid)", "reaches all 4 connected instances");
        browser.fill("dialog input[name=steps]", "1 50%");
        browser.see("#steps-preview li:nth-child(2)", "orders: 2 of 4");
        checkAccessibility("rollout-plan");
        browser.click("#publish-now", "Start rollout");

        browser.see("#arriving .outcome", "Published to all instances");
        awaitInstancesWith("20", INSTANCES);
        assertThat(others.text("good", KEY)).isEqualTo("20");
        browser.click("#arriving .outcome a", "Release 2");
        browser.see("#releases .rollout-row", "completed");
    }

    @Test
    void rejection_causes_a_rollback_whose_outcome_stays_in_the_history() throws Exception {
        subscribe("rejected");
        openPublishDialog("rejected", "500");
        chooseSteps("1, 50%", "hours");
        browser.click("#publish-now");
        int canary = awaitCanary("500");
        String name = "pod-" + (canary + 1);
        browser.see("#arriving .rollout-instances li:first-child", name);
        browser.see("#arriving .rollout-instances li:first-child", "applied");
        browser.see("#arriving .rollout-instances li:last-child", "not selected yet");
        browser.see("#arriving [data-role=required]", "Observed: orders");
        checkAccessibility("rollout-running");
        closeDialog();
        browser.see("main .rollout-header", "Step 1 of 3");

        views.get(canary).refuse(KEY, "exceeds the connection limit");

        browser.see("main .outcome", name + " rejected pool.max. “exceeds the connection limit”");
        awaitInstancesWith("10", INSTANCES);
        browser.click("main button[name=dismiss]");
        browser.awaitAbsent("main .rollout-header", "");
        open("config/rejected?tab=releases");
        browser.see("#releases .rollout-row", "Rolled back at step 1. " + name + " rejected pool.max");
        browser.awaitAbsent("#releases", "Gray release");
        browser.click("#releases .rollout-row button", "Details");
        browser.click("#releases summary");
        browser.see("#releases .rollout-events", "Step 1 selected 1 of 4 instances. " + name);
        checkAccessibility("rollout-history");
        setLanguage("zh", "配置");
        browser.see("#releases .outcome", name + " 拒绝了 pool.max");
        checkAccessibility("rollout-history-zh");
        setLanguage("en", "Configuration");
        open("home");
        browser.see("#timeline li", "Rollout 1 ended automatically");
    }

    @Test
    void rollout_of_inline_edits_can_be_paused_resumed_and_aborted_with_the_keyboard() throws Exception {
        subscribe("rows");
        open("config/rows");
        browser.click("#keys button[title='Edit pool.max']");
        browser.see("#keys textarea:focus");
        browser.press("20", Keys.ENTER);
        browser.click("#publish-edits");
        browser.see("#recipients", "4 of 4");
        chooseSteps("1", "hours");
        browser.click("#publish-now", "Start rollout");
        awaitCanary("20");
        closeDialog();
        browser.see("#keys .badge", "rollout");
        checkAccessibility("rollout-namespace");
        others.publishTogether(
                "rows", IntStream.range(0, 60).mapToObj(i -> "z" + i).toList());
        browser.see("#keys tbody tr:last-child", "z59");
        for (int width : List.of(360, 1366)) {
            browser.resize(width, 768);
            assertThat(browser.run("""
                    document.querySelector('#keys tbody tr:last-child').scrollIntoView({ behavior: 'instant' });
                    const abort = document.querySelector('button[name=abort]'), box = abort.getBoundingClientRect();
                    return document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2) === abort;
                    """))
                    .as("Abort is visible at the end of the table, at width " + width)
                    .isEqualTo(true);
        }

        browser.run("document.querySelector('#export').focus()");
        browser.tabTo("button[name=pause]", false);
        browser.press(Keys.ENTER);
        browser.see("main .outcome", "Paused by Ann");
        browser.see("button[name=pause][aria-disabled=false]:focus", "Resume");
        browser.press(Keys.ENTER);
        browser.see("main .rollout-header", "running");
        browser.press(Keys.TAB, Keys.ENTER);
        browser.see("dialog .changes", "20 → 10");
        browser.tabTo("dialog button[type=submit]", false);
        browser.press(Keys.ENTER);

        browser.see("main .outcome", "Aborted by Ann");
        browser.see("main .rollout-header:focus");
        awaitInstancesWith("10", INSTANCES);
    }

    @Test
    void resuming_after_an_automatic_pause_requires_confirmation_and_a_publish_ends_the_rollout() throws Exception {
        subscribe("frozen");
        openPublishDialog("frozen", "500");
        chooseSteps("1", "hours");
        browser.choose("dialog select[name=harm]", "pause");
        browser.click("#publish-now");
        int canary = awaitCanary("500");
        closeDialog();

        views.get(canary).refuse(KEY, "too large");

        browser.see("main .rollout-instances li:first-child", "too large");
        browser.click("main button[name=pause]", "Resume");
        browser.see("dialog", "Resuming repeats the step");
        checkAccessibility("rollout-accept");
        browser.click("dialog button", "Cancel");
        browser.write("15");
        browser.click("#publish");
        browser.see("dialog .change-warnings", "Publishing ends the rollout");
        browser.click("dialog input[name=ended]");
        browser.click("#publish-now", "Publish to frozen");
        closeDialog();
        browser.see("main .outcome", "Superseded");
        awaitInstancesWith("15", INSTANCES);
    }

    @Test
    void a_scheduled_release_waits_and_is_cancelled_by_another_change() throws Exception {
        subscribe("later");
        openPublishDialog("later", "20");
        browser.click("dialog input[name=scheduled]");
        browser.choose("dialog input[name=start]", LocalDate.now().plusDays(3) + "T12:00");
        checkAccessibility("rollout-schedule");
        browser.click("#publish-now", "Schedule for later");
        browser.see("#arriving .rollout-header", "Scheduled release 1");
        browser.see("#arriving .rollout-body", "12:00:00");
        closeDialog();
        browser.see("main button[name=abort]");
        assertThat(others.text("later", KEY)).isEqualTo("10");

        others.publish("later", KEY, "11");

        browser.see("main .outcome", "Cancelled before it started");
    }

    @Test
    @Order(Integer.MAX_VALUE) // creates users
    void the_reviewer_sees_the_plan_and_publishing_the_draft_starts_the_rollout() throws Exception {
        subscribe("reviewed");
        others.send("PUT", "access/roles/anonymous", "{'rules': ['read config:']}"); // for the instances
        others.createAdministrator("ann", PASSWORD);
        ConcurrentEditor ann = others.as("ann", PASSWORD);
        ann.send("PUT", "access/users/ben", "{'password': '" + PASSWORD + "', 'roles': ['editor']}");
        ann.send("PUT", "namespaces/reviewed/settings", "{'review': true}");
        signIn("ben");
        openPublishDialog("reviewed", "20");
        chooseSteps("1, 50%", "hours");
        browser.click("#publish-now", "Request review");
        browser.click("#take-draft");
        browser.see("main .badge", "edited");
        browser.click("#publish");
        browser.see("#steps-preview", "This takes at least 3 hours");
        browser.click("dialog button", "Cancel");
        browser.click("#revert");

        signIn("ann");
        open("config/reviewed?tab=drafts");
        browser.click("#drafts button[name=approve]");
        browser.see("#stored-plan", "1 instance → 50% → All instances · Hold 1 hour per step · Roll back on failure");
        browser.seeDiff("10", "20");
        checkAccessibility("rollout-review");
        browser.click("dialog button[type=submit]", "Approve");
        browser.see("#drafts", "approved by ann");
        browser.click("#drafts button[name=publish]");
        browser.click("dialog button[type=submit]", "Start rollout");

        awaitCanary("20");
        browser.see("#arriving .rollout-header", "Step 1 of 3");
    }

    private void signIn(String user) {
        browser.forgetCookies();
        open("config/reviewed");
        browser.fill(".door input[name=user]", user);
        browser.fill(".door input[name=password]", PASSWORD);
        browser.press(Keys.ENTER);
        browser.see("#account", user);
    }
}
