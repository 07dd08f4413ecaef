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
 * Base class of the admin UI tests. The tests of a class share its servers and one browser, whose console must stay
 * free of errors.
 */
@TestInstance(Lifecycle.PER_CLASS)
abstract class BrowserTestBase {
    private final int servers;
    private final String httpSetting;
    /** Makes each URL unique, so that the page is reloaded even if only the fragment differs. */
    private int opened;

    Path dir;
    Cluster cluster;
    ConcurrentEditor others;
    Browser browser;

    /** @param httpSetting an additional line for the {@code http} section of every server */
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
        browser.downloadTo(dir);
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
    final void assertNoConsoleErrors() {
        assertThat(browser.consoleErrors()).isEmpty();
    }

    /** Returns the URL of a page such as {@code config/orders}. */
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

    final void setTheme(String theme) {
        choose("theme", theme);
    }

    final void setLanguage(String language, String translatedText) {
        choose("language", language);
        browser.see("nav.main", translatedText);
    }

    private void choose(String field, String value) {
        browser.click("#choices");
        browser.choose("header select[name=" + field + "]", value);
        browser.click("#choices");
    }
}
