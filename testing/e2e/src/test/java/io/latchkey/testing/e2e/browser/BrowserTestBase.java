package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.Cluster;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of the admin UI: all tests of a class share its servers and one browser, which may not complain about anything.
 */
@TestInstance(Lifecycle.PER_CLASS)
abstract class BrowserTestBase {
    private final int servers;
    private final String httpSetting;
    /** Makes each address another one, so that the page is loaded anew where only the part behind # differs. */
    private int opened;

    Path dir;
    Cluster cluster;
    ConcurrentEditor others;
    Browser browser;

    /** @param httpSetting one more line of the section {@code http}, for all servers */
    BrowserTestBase(int servers, String httpSetting) {
        this.servers = servers;
        this.httpSetting = httpSetting;
    }

    @BeforeAll
    final void start(@TempDir Path dir) {
        this.dir = dir;
        cluster = Cluster.startedWithHttp(dir, servers, httpSetting);
        others = new ConcurrentEditor(cluster.api(1));
        browser = new Browser();
    }

    @AfterAll
    final void stop() {
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @AfterEach
    final void the_browser_has_nothing_to_complain_about() {
        assertThat(browser.complaints()).isEmpty();
    }

    /** The address of a page, as in {@code config/orders}. */
    final String address(int server, String page) {
        return cluster.api(server) + "/?" + ++opened + "#/" + page;
    }

    /** Returns an instant after all earlier changes and before all later ones. */
    static Instant instantBetweenChanges() {
        long now = System.currentTimeMillis() + 1;
        while (System.currentTimeMillis() <= now) {
            Thread.onSpinWait();
        }
        return Instant.ofEpochMilli(now);
    }

    final void open(String page) {
        browser.open(address(1, page));
    }

    final void openKey(String namespace, String key) {
        open("config/" + namespace + "/" + key);
        browser.see("main .badge", "Version");
    }

    final void go(String page) {
        browser.click("nav.main a[href='#/" + page + "']");
    }

    final void wear(String theme) {
        choose("theme", theme);
    }

    final void speak(String language, String wordOfIt) {
        choose("language", language);
        browser.see("nav.main", wordOfIt);
    }

    private void choose(String field, String value) {
        browser.click("#choices");
        browser.choose("header select[name=" + field + "]", value);
        browser.click("#choices");
    }
}
