package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigCipher;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.ViewOptions;
import io.latchkey.testing.e2e.TolerantClients;
import io.latchkey.testing.e2e.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** What the UI shows before a change is what the instances receive. */
@Tag("e2e")
class ConfirmationsIT extends BrowserTestBase {
    private static final ViewOptions PASSTHROUGH = ViewOptions.defaults().withCipher(ConfigCipher.PASSTHROUGH);
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final int INSTANCES = 4;
    private static final String MASK = "••••••";
    private static final String BARRIER = "barrier";

    /** They share one address and their labels, so only their names distinguish them. */
    private final List<ConfigClient> clients = new ArrayList<>();

    private final List<ConfigView> views = new ArrayList<>();
    private String namespace = "";
    private int barriers;

    ConfirmationsIT() {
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
                    .label("zone", "a")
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

    /** Publishes alternating keys and values, and subscribes all instances to the namespace. */
    private void subscribe(String name, String... keysAndValues) throws Exception {
        namespace = name;
        publish(name, keysAndValues);
        for (ConfigClient client : clients) {
            views.add(client.view(name, PASSTHROUGH).ready(LONG));
        }
    }

    private void publish(String name, String... keysAndValues) throws Exception {
        for (int i = 0; i < keysAndValues.length; i += 2) {
            others.publish(name, keysAndValues[i], keysAndValues[i + 1]);
        }
    }

    /** Returns the value of a key on pod-1 to pod-4, after each has received all earlier changes. */
    private List<String> received(String key) throws Exception {
        String barrier = String.valueOf(++barriers);
        others.publish(namespace, BARRIER, barrier);
        browser.until(
                "all instances have barrier " + barrier,
                () -> views.stream().allMatch(view -> barrier.equals(view.getString(BARRIER, ""))));
        return views.stream().map(view -> view.getString(key, "(none)")).toList();
    }

    private void tick(String instance) {
        browser.click("dialog .ticks input[aria-label='" + instance + "']");
    }

    private Object ticked() {
        return browser.run(
                "return [...document.querySelectorAll('dialog .ticks input:checked')].map(box => box.ariaLabel)");
    }

    private void startGrayRelease(String key, String value, String instance) {
        openKey(namespace, key);
        browser.write(value);
        browser.click("#publish-some");
        tick(instance);
        browser.click("#publish-now");
        browser.see("#arriving", "1 of 1 targeted instance has " + value);
        browser.press(Keys.ESCAPE);
    }

    /** The page's text, including that of the diff views. */
    private String displayed() {
        return (String) browser.run("""
                return document.body.innerText
                    + [...document.querySelectorAll('diff-view')].map(view => view.shadowRoot?.textContent).join();
                """);
    }

    private void checkAccessibility(String screenshot) throws Exception {
        new AccessibilityCheck(browser).checkBothThemes(screenshot);
    }

    @Test
    void gray_release_reaches_exactly_the_checked_instances() throws Exception {
        subscribe("exact", "pool.max", "10");
        openKey("exact", "pool.max");
        browser.write("20");
        browser.click("#publish-some");
        browser.see("#matching", "Select instances");
        browser.see("#publish-now:disabled");
        assertThat(ticked()).isEqualTo(List.of());
        List.of("pod-2", "pod-3", "pod-4", "pod-4").forEach(this::tick);
        browser.see("#matching", "2 of 4 connected instances match");
        assertThat(ticked()).isEqualTo(List.of("pod-2", "pod-3"));
        checkAccessibility("gray-targets");
        browser.click("#publish-now");
        browser.see("#arriving", "2 of 2 targeted instances have 20");
        assertThat(received("pool.max")).containsExactly("10", "20", "20", "10");

        browser.click("#arriving button", "Edit targets");
        browser.see("#matching");
        browser.see("dialog .changes");
        tick("pod-2");
        tick("pod-1");
        browser.click("dialog form button[type=submit]", "Save");
        browser.see("#arriving strong", "pod-1");
        assertThat(received("pool.max")).containsExactly("20", "10", "20", "10");

        browser.click("#arriving button", "Edit targets");
        browser.see("#matching");
        browser.see("dialog .changes");
        browser.click("dialog form summary");
        browser.fill("dialog input[name=percent]", "25");
        browser.see("dialog form summary", "25%");
        assertThat(ticked()).isEqualTo(List.of("pod-1", "pod-3"));
        browser.click("dialog form button[type=submit]", "Save");
        browser.see("#arriving strong", "25%");
        assertThat(received("pool.max")).containsExactly("20", "10", "20", "10");

        browser.awaitAbsent("dialog form", "");
        browser.press(Keys.ESCAPE);
        browser.see("#latest", "2 have 20");
        assertThat(browser.run("return document.querySelectorAll('main .bar').length"))
                .isEqualTo(1L);
        browser.click("main .gray button", "Abort");
        browser.see("dialog .changes", "20 → 10");
        browser.see("dialog .instance-names", "orders: pod-1, pod-3");
        browser.click("dialog button.danger");
        browser.see(".toast", "was aborted");
        assertThat(received("pool.max")).containsOnly("10");
    }

    @Test
    @Tag("long")
    void a_gray_release_that_matches_no_instance_requires_confirmation() throws Exception {
        subscribe("unmatched", "pool.max", "10");
        openKey("unmatched", "pool.max");
        browser.write("20");
        browser.click("#publish-some");
        browser.see("#matching");
        browser.click("dialog summary");
        browser.fill("dialog input[name=addresses]", "192.0.2.1");
        browser.see("#matching", "0 of 4");
        browser.click("#publish-now");
        browser.see("dialog input[name=unmatched]:focus");
        browser.click("dialog input[name=unmatched]");
        browser.click("#publish-now");
        browser.see("#arriving", "No connected instance matches");
        assertThat(received("pool.max")).containsOnly("10");
    }

    @Test
    @Tag("long")
    void merging_an_outdated_draft_keeps_its_targets_and_comment_and_publishing_removes_it() throws Exception {
        subscribe("merged", "pool", "max=1\nmin=1\n");
        openKey("merged", "pool");
        browser.append("name=x");
        browser.click("#publish-some");
        tick("pod-3");
        browser.fill("dialog input[name=comment]", "try it first");
        browser.click("dialog button[name=draft]");
        browser.see("#proposed", "Ann");
        browser.awaitAbsent("main .badge", "edited"); // so leaving the page needs no confirmation
        others.publish("merged", "pool", "max=9\nmin=1\n");

        browser.run("location.hash = '#/config/merged?tab=drafts'");
        browser.see("#drafts .merge");
        checkAccessibility("draft-outdated");
        browser.click("#drafts .merge");
        browser.see(".toast", "merged with the current version 2");
        browser.click("#publish");
        browser.seeDiff("max=9", "name=x");
        browser.see("#matching", "1 of 4");
        assertThat(ticked()).isEqualTo(List.of("pod-3"));
        browser.click("#publish-now", "Start gray release");
        browser.see("#arriving", "“try it first”");
        String stable = "max=9\nmin=1\n";
        assertThat(received("pool")).containsExactly(stable, stable, stable + "name=x", stable);
        open("config/merged?tab=drafts");
        browser.see(".gray", "pod-3");
        browser.see("main .empty", "No drafts");
    }

    @Test
    @Tag("long")
    void history_includes_gray_releases_and_a_restore_lists_those_that_are_still_active() throws Exception {
        subscribe("past", "pool.max", "10");
        startGrayRelease("pool.max", "55", "pod-1");
        Instant duringFirst = instantBetweenChanges();
        browser.click("main .gray button", "Abort");
        browser.see("dialog .changes");
        browser.click("dialog button.danger");
        browser.see(".toast", "was aborted");
        others.publish("past", "pool.max", "20");
        startGrayRelease("pool.max", "77", "pod-2");

        browser.click("#tab-history");
        browser.see(".versions li", "Gray release 1 aborted");
        browser.awaitAbsent(".versions li", "anonymous");
        browser.see(".versions li", "Gray release 2 started");
        checkAccessibility("versions-gray");
        open("config/past?tab=releases");
        browser.see("#releases tr", "Gray release 1 aborted");
        checkAccessibility("releases-gray");
        open("home");
        browser.see("#timeline li", "Gray release 2 started");

        open("config/past");
        browser.see("#zone");
        browser.click("#presets");
        browser.click("[role=menuitem]", "1 hour ago");
        browser.see("#past", "there were no keys");
        open("config/past?at=" + duringFirst);
        browser.see("#gray-then", "Gray release 1");
        browser.see("#gray-then", "pod-1");
        checkAccessibility("past-gray");
        browser.click("#go-back");
        browser.see(".plan tr", "20 → 10");
        browser.see("dialog .gray-remains", "Gray release 2 is still active");
        browser.see("#recipients .instance-names", "orders: pod-1, pod-3, pod-4");
        browser.click("#publish-now");
        browser.see("#arriving", "not all instances use the change");
        browser.see("#past", "no changes since");
        assertThat(received("pool.max")).containsExactly("10", "77", "10", "10");
    }

    @Test
    void compare_and_promotion_show_every_difference() throws Exception {
        publish("shop-staging", "timeout", "30000", "flag", "true ", "limit", "\u202E0001", "url", "jdbc:staging");
        publish("shop-staging", "app.yaml", "a: 1\nb: 1\nc: 1\n");
        subscribe("shop-prod", "timeout", "3000", "flag", "true", "limit", "1000", "url", "jdbc:prod");
        publish("shop-prod", "app.yaml", "a: 2\nb: 1\nc: 2\nurl: x\n");
        open("config/shop-staging?tab=compare");
        for (String marked : List.of("30000", "␣", "[U+202E]0001")) {
            browser.see("#sides td.differs mark", marked);
        }
        browser.see("#sides td.differs", "3 lines differ");
        assertThat(browser.run("return document.querySelectorAll('#sides td.differs:has(mark)').length"))
                .isEqualTo(9L); // "true" has nothing to mark beside "true "
        browser.click("#sides button[aria-label='View diff flag']");
        browser.seeDiff("true␣", "true");
        checkAccessibility("compare-differences");

        browser.click("#sides thead input");
        browser.click("#sides input[aria-label='url']");
        browser.click(".copy-to", "Copy 4 to shop-prod");
        browser.see(".plan tr", "3000 → 30000");
        browser.see(".plan tr", "true → true␣");
        browser.see(".property-changes", "1 removed, 2 changed, 0 added");
        browser.see(".property-changes li", "No effect: overridden by key url");
        browser.see(".property-changes li", "c = 2 → 1");
        browser.see("#recipients", "orders: pod-1, pod-2, pod-3, pod-4");
        checkAccessibility("promotion");
        browser.click("#publish-now");
        browser.see("#arriving", "Published to shop-prod, and applied by all instances");
        assertThat(received("timeout")).containsOnly("30000");
        assertThat(received("url")).containsOnly("jdbc:prod");
    }

    @Test
    void warnings_and_the_choice_of_a_rollout_stay_in_view_beside_long_differences() throws Exception {
        String lines = IntStream.range(0, 60).mapToObj(i -> "p" + i + ": 1\n").collect(Collectors.joining());
        publish("tall", "tall.yml", lines);
        Path main = Files.writeString(dir.resolve("tall.yml"), lines.replace(": 1", ": 2"));
        Path profile = Files.writeString(dir.resolve("tall-dev.yml"), lines);
        open("config/tall");
        browser.click("#import");
        browser.load("#import-files", main + "\n" + profile);
        browser.see(".property-changes li", "p59 = 1 → 2");
        String warning = ".change-warnings .banner";
        browser.see(warning, "with every profile: tall-dev.yml");
        assertInView("#stepped", "#recipients p", warning, "#publish-now");
        browser.screenshot("long-differences");

        browser.click("#stepped");
        browser.see(warning + ":first-child", "No connected instance");
        assertInView("#all", warning + ":first-child", warning + ":last-child", "#publish-now");
        browser.screenshot("long-differences-rollout");
    }

    private void assertInView(String... selectors) {
        assertThat(browser.run("""
                return args.filter(css => {
                  const e = document.querySelector(css), box = e.getBoundingClientRect();
                  return ![box.top + 2, box.bottom - 2].every(y => e.contains(document.elementFromPoint(box.x + box.width / 2, y)));
                });
                """, (Object[]) selectors)).as("out of view").isEqualTo(List.of());
    }

    @Test
    void secrets_are_masked_until_revealed_and_are_delivered_unmasked() throws Exception {
        publish("vault-test", "db/password", "hunter0", "app.yaml", "user: ann\npassword: hunter4\n");
        subscribe("vault", "db/password", "hunter1", "db/password", "hunter2", "other", "{cipher}hunter5");
        publish("vault", "app.yaml", "user: ann\npassword: hunter3\n");
        for (String page : List.of(
                "home",
                "config/vault",
                "config/vault?tab=compare",
                "config/vault?at=1",
                "config/vault/db/password?tab=delivery",
                "config/vault/db/password?tab=history",
                "config/vault/app.yaml?tab=history&lines=1",
                "tree?path=/config/vault/db/password")) {
            open(page);
            browser.see("main", MASK);
            browser.awaitAbsent("main .skeleton", "");
            assertThat(displayed()).as(page).doesNotContain("hunter");
        }
        browser.pressWithControl("k");
        browser.fill("dialog input", "vault password");
        browser.see("[role=option]", "password: " + MASK);
        assertThat(displayed()).doesNotContain("hunter");
        browser.click("dialog .reveal");
        browser.see("[role=option]", "hunter2");

        open("config/vault?tab=compare");
        browser.click("#sides button[aria-label='Copy app.yaml to vault']");
        browser.click("dialog button[aria-label='View diff app.yaml']");
        browser.seeDiff("password: " + MASK, "password: " + MASK + "(2)");
        assertThat(displayed()).doesNotContain("hunter");
        checkAccessibility("secrets");
        browser.click("dialog .compare .reveal");
        browser.seeDiff("hunter3", "hunter4");
        browser.click("#publish-now");
        browser.see("#arriving", "Published to vault");
        assertThat(received("app.yaml")).containsOnly("user: ann\npassword: hunter4\n");
    }

    @Test
    @Tag("long")
    void inline_edits_are_published_as_one_release_and_do_not_overwrite_unseen_versions() throws Exception {
        subscribe("rows", "a", "1", "b", "2", "c", "3");
        open("config/rows");
        browser.click("#keys button[title='Edit a']");
        browser.see("#keys textarea:focus");
        browser.press("10", Keys.ENTER);
        assertThat(browser.see("#keys button[title='Edit a']:focus", "10").getText())
                .isEqualTo("10");
        browser.tabTo("#keys button[title='Edit b']", false);
        browser.press(Keys.F2);
        browser.see("#keys textarea:focus");
        browser.press("20");
        browser.click("#keys button[title='Edit c']");
        browser.see("#keys textarea[aria-label='Value of c']:focus");
        browser.press("30", Keys.ESCAPE);
        browser.see("#edits", "2 unpublished edits");
        checkAccessibility("row-edits");

        others.publish("rows", "b", "7");
        browser.click("#publish-edits");
        browser.see(".plan tr", "2 → 20");
        browser.click("#publish-now");
        browser.see("dialog .banner.warn", "Later changes by another user: b");
        browser.see(".plan tr", "7 → 20");
        assertThat(received("a")).containsOnly("1");
        browser.click("dialog input[name=overwrite]");
        browser.click("#publish-now");
        browser.click("#arrived");
        browser.awaitAbsent("#edits", "");
        browser.click("#tab-releases");
        browser.see("#releases tbody tr:first-child", "a");
        assertThat(List.of(received("a"), received("b"), received("c")))
                .extracting(Set::copyOf)
                .containsExactly(Set.of("10"), Set.of("20"), Set.of("3"));
    }

    @Test
    @Tag("long")
    void the_table_is_sorted_across_pages_and_select_all_covers_only_filtered_rows() throws Exception {
        others.publishTogether(
                "paged", IntStream.range(0, 230).mapToObj(i -> "item-" + i).toList());
        subscribe("paged");
        open("config/paged");
        browser.see("#keys tbody tr:last-child", "item-199");
        browser.click(".pager button", "Next");
        browser.see("#keys tbody tr:first-child", "item-200");
        browser.see("#keys button[title='Edit item-229']", "1");

        browser.fill("#filter", "item-22");
        browser.see("#keys tbody tr:first-child th[title='item-22']");
        browser.click("#keys thead input");
        browser.click("#chosen button.danger");
        browser.see("dialog h2", "Delete 11 keys");
        browser.see(".plan tr", "1 → (none)");
        browser.click("#publish-now");
        browser.see("#panel-keys .empty", "No keys match");
        assertThat(received("item-229")).containsOnly("(none)");
        assertThat(received("item-21")).containsOnly("1");
    }

    @Test
    @Tag("long")
    void search_finds_a_lock_by_fencing_token_and_waiter_removal_is_not_a_force_release() throws Exception {
        try (LockClient holder = TolerantClients.lockClient(cluster.server(1));
                LockClient waiter = TolerantClients.lockClient(cluster.server(1));
                LockLease lease = holder.lock("stock").acquire();
                LockLease other = holder.lock("invoice").acquire()) {
            var waiting = waiter.lock("stock")
                    .acquireAsync(AcquireOptions.waitForever().withOwnerInfo("late-job"));
            open("locks");
            browser.see("#locks td", String.valueOf(other.token().zxid()));
            browser.fill("main input[type=search]", lease.token().toString());
            browser.see("#locks tbody tr:only-child", "stock");
            browser.click("#locks th a");
            browser.see("main tr", "late-job");
            checkAccessibility("lock-queue");
            browser.click("td button", "Remove from queue");
            browser.see("dialog h2", "from the queue of stock?");
            browser.fill("dialog input[name=reason]", "stuck");
            browser.press(Keys.ENTER);
            browser.see(".toast", "was removed from the queue");
            lease.ensureValid();

            go("locks");
            browser.see("#interventions tr", "Remove from queue");
            go("home");
            browser.see("#timeline li", "late-job was removed from the queue of lock stock");
            browser.awaitAbsent("#timeline", "force-released");
            go("sessions");
            browser.see("#sessions th", "late-job"); // although it no longer has a lock entry
            lease.close();
            assertThatThrownBy(() -> Waiting.get(waiting)).isInstanceOf(ExecutionException.class);
        }
    }
}
