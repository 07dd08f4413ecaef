package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The UI behind a proxy, when a response is missing or late. Each test has a new origin, and so an empty cache. */
@Tag("e2e")
class LoadingIT extends BrowserTestBase {
    private PathProxy proxy;

    LoadingIT() {
        super(1, "adminKeyRequired: false");
    }

    @BeforeEach
    void startProxy() throws Exception {
        proxy = new PathProxy(URI.create(cluster.api(1)));
    }

    @AfterEach
    void stopProxy() throws Exception {
        browser.openUntouched("about:blank");
        proxy.close();
    }

    @Test
    void pending_work_is_shown_as_unknown_until_the_server_reports_it() throws Exception {
        others.publish("upgrading", "size", "20");
        proxy.hide("/attention");

        browser.open(proxy.address() + "/#/config/upgrading");
        browser.see("#keys", "size");
        browser.see("main .banner", "Pending work is unknown");
        browser.open(proxy.address() + "/#/config/upgrading/size");
        browser.seeEditorText("20");
        browser.see("main .banner", "Pending work is unknown");
        go("home");
        browser.see("#attention", "Pending work is unknown");

        proxy.restore("/attention");
        browser.awaitAbsent("main", "Pending work is unknown");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("/attention"));
    }
}
