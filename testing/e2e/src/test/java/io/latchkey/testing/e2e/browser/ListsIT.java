package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** Every list offers the rest of its entries, and reports a failure instead of looking empty. */
@Tag("long")
class ListsIT extends BrowserTestBase {
    ListsIT() {
        super(1, "");
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj("k%04d"::formatted).toList();
    }

    /** Fails the requests whose URL contains the text, until {@link #recover}. */
    private void failRequests(String part) {
        browser.run("""
                const real = window.realFetch = window.fetch;
                window.fetch = (address, options) => String(address).includes(args[0])
                  ? Promise.reject(new TypeError('Failed to fetch'))
                  : real(address, options);
                """, part);
    }

    private void recover() {
        browser.run("window.fetch = window.realFetch;");
    }

    private void openSearch() {
        open("home");
        browser.click("#find");
    }

    @Test
    void search_reaches_every_matching_key() throws Exception {
        others.publishTogether("hay", names(40));
        openSearch();
        browser.fill("dialog input", "hay/k");
        browser.see("[role=option]", "hay/k0019");
        browser.click("dialog .pager button", "Next");
        browser.see("[role=option]", "hay/k0039");
        browser.see("dialog .pager button:disabled", "Next");
        browser.press(Keys.ENTER);
        browser.see("h1", "k0020");
    }

    @Test
    void a_failed_search_is_reported_and_can_be_repeated() throws Exception {
        others.publish("failing", "needle", "1");
        openSearch();
        failRequests("/search?");
        browser.fill("dialog input", "needle");
        browser.see("dialog .banner.bad", "Failed to fetch");
        browser.awaitAbsent("dialog", "No results");
        recover();
        browser.click("dialog button", "Retry");
        browser.see("[role=option]", "failing/needle");
    }

    @Test
    void a_quick_enter_opens_a_result_of_the_current_query() throws Exception {
        others.publish("quick", "former", "1");
        others.publish("quick", "latter", "1");
        openSearch();
        browser.fill("dialog input", "former");
        browser.see("[role=option][aria-selected=true]", "quick/former");
        browser.run("""
                const real = window.fetch;
                const held = new Promise(release => { window.release = release; });
                window.fetch = (...request) => held.then(() => real(...request));
                """);
        browser.fill("dialog input", "latter");
        browser.press(Keys.ENTER);
        browser.run("window.release();");
        browser.see("h1", "latter");
    }

    @Test
    void every_deleted_key_can_be_restored() throws Exception {
        others.publishTogether("gone", names(201));
        String deletions = names(201).stream()
                .map("{'key': '%s', 'delete': true}"::formatted)
                .collect(Collectors.joining(","));
        others.send("POST", "namespaces/gone/releases", "{'changes': [" + deletions + "]}");
        open("config/gone?tab=deleted");
        browser.see("#deleted", "k0199");
        browser.click(".pager button", "Next");
        browser.click("#deleted button[aria-label$=k0200]");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("#panel-deleted", "No further entries");
        assertThat(others.has("gone", "k0200")).isTrue();
        browser.click(".pager button", "Previous");
        browser.see("#deleted", "k0000");
    }

    @Test
    void every_child_of_a_znode_is_listed() throws Exception {
        others.publishTogether("wide", names(1_001));
        open("tree?path=/config/wide");
        browser.see("#children", "k0999");
        browser.click("#children .pager button", "Next");
        browser.click("#children a", "k1000");
        browser.see(".crumbs", "k1000");
    }

    @ParameterizedTest
    @CsvSource({
        "/deleted, config/tabs?tab=deleted",
        "/releases, config/tabs?tab=releases",
        "/drafts, config/tabs?tab=drafts",
        "/clients, config/tabs?tab=clients",
        "/values, config/tabs?tab=compare&with=tabs2",
        "/values, config/tabs?at=1",
        "/keys, config/tabs",
        "/history, config/tabs/pool?tab=history",
        "/delivery, config/tabs/pool?tab=delivery",
        "/sessions, sessions",
        "/timeline, home",
        "/locks?, locks",
        "/history, locks?view=history"
    })
    void a_list_that_cannot_be_loaded_reports_it_and_recovers(String request, String page) throws Exception {
        others.publish("tabs", "pool", "1");
        others.publish("tabs2", "pool", "2");
        open("nowhere");
        browser.see("h1");
        failRequests(request);
        browser.run("location.hash = '#/' + args[0];", page);
        browser.see("main .banner.bad", "Could not load the list");
        browser.awaitAbsent("main .empty", "");
        recover();
        browser.run("document.querySelectorAll('main .banner.bad button').forEach(retry => retry.click());");
        browser.awaitAbsent("main .banner.bad", "");
    }

    @Test
    void the_activity_feed_reaches_old_events() throws Exception {
        others.publish("feed", "oldest", "1");
        for (int i = 0; i < 30; i++) {
            others.publish("feed", "newer", Integer.toString(i));
        }
        open("home");
        browser.click("#timeline ~ .pager button", "Next");
        browser.see("#timeline", "oldest");
    }

    @Test
    void the_lock_list_reaches_and_filters_every_lock() throws Exception {
        String lease = others.send("POST", "leases", "{'ttlMs': 40000}").getString("lease");
        for (String name : names(201)) {
            others.send("POST", "locks/acquire/" + name, "{'lease': '" + lease + "'}");
        }
        open("locks?order=name");
        browser.click(".page > .pager button", "Next");
        browser.see("#locks", "k0200");
        browser.fill(".heading input", "k0007");
        browser.see("#locks", "k0007");
        others.send("DELETE", "leases/" + lease, "");
    }

    @Test
    void compare_makes_the_target_equal_to_the_source_in_one_release() throws Exception {
        others.publishTogether("source", List.of("added", "changed", "same"));
        others.publishTogether("target", List.of("extra", "same"));
        others.publish("target", "changed", "2");
        open("config/source?tab=compare&with=target&find=added");
        browser.click("button.mirror", "Make target equal to source");
        browser.see("dialog .plan", "extra");
        browser.screenshot("mirror");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("#panel-compare", "Both namespaces have the same keys and values");
        assertThat(others.has("target", "extra")).isFalse();
        assertThat(others.text("target", "changed")).isEqualTo("1");
        assertThat(others.send("GET", "namespaces/target/releases", "").getJsonArray("releases"))
                .hasSize(3);
    }
}
