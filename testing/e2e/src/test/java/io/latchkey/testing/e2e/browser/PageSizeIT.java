package io.latchkey.testing.e2e.browser;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The budget includes API responses, but not the editor, which loads after the first interaction. No other test may
 * share this server or browser: the home page lists recent activity, and a browser preloads what it has used before.
 */
@Tag("e2e")
class PageSizeIT extends BrowserTestBase {
    PageSizeIT() {
        super(1, "");
    }

    @Test
    void each_page_stays_within_its_size_budget() throws Exception {
        others.publish("orders", "light", "1".getBytes(StandardCharsets.UTF_8), "王小明", "上线");
        for (String page : List.of(
                "home",
                "config/orders",
                "config/orders?tab=compare",
                "config/orders/light",
                "config/orders/light?tab=history",
                "locks",
                "sessions",
                "tree")) {
            browser.openUntouched(address(1, page));
            browser.see(page.equals("home") ? ".chart canvas" : "h1"); // the chart library loads last
            browser.awaitAbsent("main .skeleton", "");
            AccessibilityCheck.checkWeight(browser, page);
        }
    }
}
