package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.testing.e2e.TolerantClients;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Releases, gray releases, drafts and imports with real instances, on three servers. */
@Tag("long")
class ReleasesIT extends BrowserTestBase {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final int INSTANCES = 10;

    private final List<ConfigClient> clients = new ArrayList<>();
    private final List<ConfigView> views = new ArrayList<>();

    ReleasesIT() {
        super(3, "");
    }

    /** Connects ten instances, of which one is labelled as the canary. */
    @BeforeAll
    void connectInstances() throws Exception {
        others.publish("shop", "pool.max", "10");
        others.publish("shop", "app.json", "{\"currency\": \"EUR\"}");
        for (int i = 0; i < INSTANCES; i++) {
            ConfigClient client = ConfigClient.connect(ClientOptions.builder(cluster.server(i % 3 + 1))
                    .connectTimeout(LONG)
                    .sessionTimeout(Duration.ofSeconds(40))
                    .application("orders")
                    .owner("orders-" + i)
                    .label("stage", i == 0 ? "canary" : "main")
                    .build());
            clients.add(client);
            ConfigView view = client.view("shop").ready(LONG);
            views.add(view);
        }
    }

    @AfterAll
    void disconnectInstances() {
        views.forEach(ConfigView::close);
        clients.forEach(ConfigClient::close);
    }

    private long countInstancesWith(String value) {
        return views.stream()
                .filter(view -> value.equals(view.getString("pool.max", "")))
                .count();
    }

    @Test
    void a_gray_release_reaches_one_instance_is_promoted_and_is_rolled_back() throws Exception {
        openKey("shop", "pool.max");
        browser.write("20");
        browser.pressWithControl("s");
        browser.see("#recipients", "10 of 10 connected instances");
        browser.click("#some");
        browser.see("#matching", "Select instances");
        browser.click("dialog .instances label", "orders");
        browser.see("#matching", "10 of 10 connected instances match");
        browser.click("dialog .instances label", "orders");
        browser.see("#publish-now:disabled");
        browser.click("dialog summary");
        browser.choose("dialog select[name=label-stage]", "canary");
        browser.see("dialog input[aria-label='orders-0']:checked");
        browser.see("dialog summary", "stage=canary");
        browser.see("#matching", "1 of 10 connected instances matches");
        browser.fill("dialog input[name=author]", "Ann");
        browser.screenshot("publish-to-some");
        browser.click("#publish-now");
        browser.see("#arriving", "1 of 1 targeted instance has 20");
        browser.screenshot("gray");
        assertThat(countInstancesWith("20")).isEqualTo(1);
        assertThat(others.text("shop", "pool.max")).isEqualTo("10");

        browser.click("#arriving button.primary", "Publish to all");
        browser.click("#publish-now");
        browser.click("#arrived");
        browser.see("main .badge", "Version 2");
        browser.click("#tab-delivery");
        browser.see("#panel-delivery", "10 of 10 instances have 20");
        browser.screenshot("delivery");
        assertThat(countInstancesWith("20")).isEqualTo(INSTANCES);

        browser.click("#tab-history");
        browser.click(".versions button", "Version 1");
        browser.click("#restore");
        browser.seeDiff("20", "10");
        browser.click("#publish-now");
        browser.click("#arrived");
        browser.see("main .badge", "Version 3");
        browser.click("#tab-delivery");
        browser.see("#panel-delivery", "10 of 10 instances have 10");
        assertThat(countInstancesWith("10")).isEqualTo(INSTANCES);
    }

    @Test
    void promoting_over_a_concurrent_publish_requires_confirmation() throws Exception {
        others.publish("incident", "pool.max", "20");
        openKey("incident", "pool.max");
        browser.write("50");
        browser.click("#publish-some");
        browser.click("dialog summary");
        browser.fill("dialog input[name=percent]", "10");
        browser.click("dialog input[name=unmatched]");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.click("#arriving button.primary", "Publish to all");
        browser.seeDiff("20", "50");
        others.publish("incident", "pool.max", "5".getBytes(StandardCharsets.UTF_8), "Ben", "nothing above!");
        browser.click("#publish-now");
        browser.see("dialog .banner", "Later changes by Ben");
        browser.seeDiff("5", "50");
        browser.screenshot("gray-conflict");
        assertThat(others.text("incident", "pool.max")).isEqualTo("5");
        browser.click("dialog input[name=overwrite]");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 3");
        assertThat(others.text("incident", "pool.max")).isEqualTo("50");
    }

    @Test
    void an_instance_that_rejects_a_value_is_listed_with_its_reason() throws Exception {
        others.publish("shop", "broken/pool.max", "1");
        try (ConfigClient client = ConfigClient.connect(ClientOptions.builder(cluster.server(2))
                        .connectTimeout(LONG)
                        .application("billing")
                        .build());
                ConfigView view = client.view("shop/broken").ready(LONG)) {
            ConfigValue<Integer> max = view.value("pool.max", Integer.class, 5);
            openKey("shop", "broken/pool.max");
            browser.write("many");
            browser.click("#publish");
            browser.fill("dialog input[name=author]", "Ann");
            browser.click("#publish-now");
            browser.see("#arriving", "1 rejected");
            browser.see("#arriving td", "broken/pool.max: ");
            browser.screenshot("refused");
            browser.click("#arrived");
            assertThat(max.get()).isEqualTo(1);
        }
    }

    @Test
    void the_search_finds_keys_locks_and_actions() throws Exception {
        others.publish("shop", "half/remembered", "needle in a haystack");
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease lease = client.lock("haystack/7").acquire()) {
            open("home");
            browser.see("h1", "3 of 3 servers up to date");
            browser.press("/");
            browser.fill("dialog input", "haystack NEEDLE");
            browser.see("[role=option]", "shop/half/remembered");
            browser.fill("dialog input", "haystack");
            browser.see("[role=option]", "haystack/7");
            browser.screenshot("search");
            browser.fill("dialog input", "shop/half");
            browser.awaitAbsent("[role=option]", "haystack/7");
            browser.see("[role=option][aria-selected=true]", "shop/half/remembered");
            browser.press(Keys.ENTER);
            browser.seeEditorText("needle");
            browser.see("code-editor:focus-within");
            browser.pressWithControl("k");
            browser.fill("dialog input", "nothing has this");
            browser.see("dialog", "No results in");
            browser.fill("dialog input", "release lock haystack");
            browser.see("[role=option][aria-selected=true]", "Force release lock haystack/7");
            browser.press(Keys.ENTER);
            browser.see("dialog h2", "Force release haystack/7?");
            browser.press(Keys.ESCAPE);
            browser.awaitAbsent("dialog", "");
            lease.ensureValid();
        }
    }

    @Test
    void an_import_that_would_merge_profiles_warns() throws Exception {
        others.publish("profiles", "profiles.yml", "db: main");
        open("config/profiles");
        browser.click("#import");
        browser.load("#import-files", Files.writeString(dir.resolve("profiles-test.yml"), "db: test"));
        browser.see("dialog", "latchkey import --from spring DIR");
    }

    @Test
    void an_import_is_previewed_published_and_rolled_back() throws Exception {
        others.publish("files", "same.txt", "same");
        others.publish("files", "other.txt", "before");
        open("config/files");
        browser.click("#import");
        Path folder = Files.createDirectory(dir.resolve("import"));
        String paths = String.join(
                "\n",
                Files.writeString(folder.resolve("same.txt"), "same").toString(),
                Files.writeString(folder.resolve("other.txt"), "after").toString(),
                Files.writeString(folder.resolve("new.txt"), "你好").toString());
        browser.load("#import-files", paths);
        browser.see("dialog", "1 changed, 1 new");
        browser.see("dialog", "skipped: 1");
        browser.click(".plan button[aria-expanded]");
        browser.seeDiff("before", "after");
        browser.screenshot("import");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see(".toast", "Published 2 changes to files");
        assertThat(others.text("files", "new.txt")).isEqualTo("你好");
        assertThat(others.text("files", "other.txt")).isEqualTo("after");
        browser.click("#tab-releases");
        browser.click("#releases button[aria-expanded]");
        browser.see(".release", "other.txt");
        browser.screenshot("release");
        browser.click("#releases .undo");
        browser.click("#publish-now");
        browser.see("#releases .badge", "rollback");
        assertThat(others.text("files", "other.txt")).isEqualTo("before");
        assertThat(others.has("files", "new.txt")).isFalse();
    }

    @Test
    void a_draft_is_listed_and_published_later() throws Exception {
        others.publish("drafts", "limit", "1");
        openKey("drafts", "limit");
        browser.write("2");
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.fill("dialog input[name=comment]", "after the sale");
        browser.click("dialog button[name=draft]");
        browser.see("#proposed", "Ann");
        assertThat(others.text("drafts", "limit")).isEqualTo("1");
        browser.see("#proposed a ~ time"); // the age grows every second, so it must follow the link
        browser.click("#proposed a");
        browser.see("#drafts .plan", "1 → 2");
        browser.click("#drafts button[name=publish]");
        browser.seeDiff("1", "2");
        browser.click("dialog button.primary");
        browser.see("main .empty", "No drafts");
        assertThat(others.text("drafts", "limit")).isEqualTo("2");
    }

    @Test
    void an_outdated_draft_is_merged_with_the_published_value_in_the_editor() throws Exception {
        others.publish("late", "pool", "max=1\nmin=1\n");
        openKey("late", "pool");
        browser.append("name=x");
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("dialog button[name=draft]");
        browser.see("#proposed", "Ann");
        others.publish("late", "pool", "max=9\nmin=1\n");
        open("config/late?tab=drafts");
        browser.see("main .banner", "These keys were published after");
        browser.screenshot("draft-outdated");
        browser.click("#drafts .merge", "pool");
        browser.see(".toast", "merged with the current version 2");
        browser.seeEditorText("name=x");
        browser.seeEditorText("max=9");
        browser.click("#publish");
        browser.seeDiff("max=9", "name=x");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 3");
        assertThat(others.text("late", "pool")).isEqualTo("max=9\nmin=1\nname=x");
        browser.awaitAbsent("#proposed", "");
    }

    @Test
    void differences_from_another_namespace_are_filtered_and_copied() throws Exception {
        for (String namespace : List.of("staging", "live")) {
            others.publish(namespace, "same", "1");
            others.publish(namespace, "pool.yaml", "min: 1\nmax: " + (namespace.equals("live") ? "10" : "25") + "\n");
        }
        others.publish("staging", "feature", "on");
        open("config/staging?tab=compare");
        browser.choose("#with", "live");
        browser.see(".kind[aria-pressed=true] strong", "2");
        browser.see("#sides mark", "25");
        browser.click(".kind", "Not in live");
        browser.awaitAbsent("#sides th", "pool.yaml");
        browser.click("#sides thead input");
        browser.click(".kind", "Different values");
        browser.click("#sides .row-actions button");
        browser.seeDiff("max: 25", "max: 10");
        browser.click("#sides thead input");
        browser.see(".copy-to", "Copy 1 to live"); // the filter hides the other selected row
        browser.click(".kind:first-child");
        browser.click(".copy-to", "Copy 2 to live");
        browser.see("dialog h2", "Copy 2 keys from staging to live");
        browser.fill("dialog input[name=author]", "Ann");
        browser.screenshot("compare-copy");
        browser.click("#publish-now", "Publish to live");
        browser.see("main .empty", "have the same keys and values");
        assertThat(others.text("live", "pool.yaml")).isEqualTo("min: 1\nmax: 25\n");
        assertThat(others.text("live", "feature")).isEqualTo("on");
    }

    @Test
    void conflict_markers_require_confirmation_in_a_restore_a_copy_and_a_draft() throws Exception {
        String marked = "<<<<<<< theirs\nmax=1\n=======\nmax=2\n>>>>>>> mine\n";
        others.publish("marks-test", "pool", marked);
        others.publish("marks-test", "pool", "max=1\n");
        openKey("marks-test", "pool");
        browser.click("#tab-history");
        browser.click(".versions button", "Version 1");
        browser.click("#restore");
        browser.see("dialog input[name=marked]:invalid");
        browser.press(Keys.ESCAPE);
        others.publish("marks-test", "pool", marked);
        others.publish("marks", "pool", "max=1\n");
        open("config/marks?tab=compare");
        browser.click("#sides button[aria-label='Copy pool to marks']");
        browser.see("dialog input[name=marked]:invalid");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("dialog button[name=draft]");
        browser.see("dialog input[name=marked]:invalid");
        browser.click("dialog input[name=marked]");
        browser.click("dialog button[name=draft]");
        browser.see(".toast", "Saved 1 draft in marks");
        assertThat(others.text("marks", "pool")).isEqualTo("max=1\n");
        browser.click("#tab-drafts");
        browser.click("#drafts button[name=publish]");
        browser.see("dialog input[name=marked]:invalid");
        browser.press(Keys.ESCAPE);
    }

    @Test
    void a_value_is_promoted_through_all_environments_on_one_page() throws Exception {
        for (String environment : List.of("test", "staging", "production")) {
            others.publish("till-" + environment, "pool.yaml", "min: 1\nmax: 10\n");
            others.publish("till-" + environment, "same", "1");
        }
        others.publish("till-test", "pool.yaml", "min: 1\nmax: 25\n");
        others.publish("till-test", "feature", "on");
        open("config/till-staging");
        browser.click("#tab-compare");
        browser.see("#sides thead", "till-production");
        browser.see("#sides mark", "25");
        browser.see(".kind[aria-pressed=true] strong", "2");
        new AccessibilityCheck(browser).check("environments", "environments");
        browser.click("#sides button[aria-label='Copy pool.yaml to till-staging']");
        browser.seeDiff("max: 10", "max: 25");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("#sides button[aria-label='Copy pool.yaml to till-production']");
        assertThat(others.text("till-staging", "pool.yaml")).isEqualTo("min: 1\nmax: 25\n");
        browser.click("#sides thead input");
        browser.click(".copy-to", "Copy 1 to till-production");
        browser.click("dialog button[name=draft]");
        browser.see(".toast", "Saved 1 draft in till-production");
        assertThat(others.text("till-production", "pool.yaml")).isEqualTo("min: 1\nmax: 10\n");
    }
}
