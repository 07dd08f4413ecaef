package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Whether everybody can use the page as it looks now, on any screen. */
final class AccessibilityCheck {
    private final Browser browser;

    /** For as long as the page is not loaded anew. */
    AccessibilityCheck(Browser browser) throws IOException {
        this.browser = browser;
        try (InputStream script = AccessibilityCheck.class.getResourceAsStream("/axe.min.js")) {
            String axe = new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
            browser.run(axe + "\nwindow.axe = axe;");
        }
    }

    /** @param screenshot its name */
    void check(String what, String screenshot) {
        seeNoObstacles(what, Map.of());
        browser.resize(360, 800);
        assertThat(
                        browser.run(
                                "return [document.documentElement, ...document.querySelectorAll('main, .page, .work, dialog')]"
                                        + ".filter(e => e.scrollWidth > e.clientWidth).map(e => e.tagName + '.' + e.className)"))
                .as("scrolls sideways: " + what)
                .isEqualTo(List.of());
        browser.screenshot(screenshot + "-narrow");
        browser.resize(820, 1100);
        browser.screenshot(screenshot + "-middle");
        browser.resize(1366, 768);
        browser.screenshot(screenshot);
    }

    /** Checks the current view in the light and dark themes. Works while a dialog covers the theme selector. */
    void checkBothThemes(String screenshot) {
        browser.run("document.documentElement.dataset.theme = 'dark'");
        checkColours(screenshot + ", dark");
        browser.screenshot(screenshot + "-dark");
        browser.run("delete document.documentElement.dataset.theme");
        check(screenshot, screenshot);
    }

    /** For a page that was checked in other colours. */
    void checkColours(String what) {
        seeNoObstacles(what, Map.of("runOnly", List.of("color-contrast")));
    }

    /**
     * With the answers of the API, for a page that nobody has touched since it was loaded. Without the pieces of a
     * Chinese font: only systems that have none ask for them, and they show the names before these have come.
     *
     * @param clusters beside the page's own, each of which is asked for itself
     */
    static void checkWeight(Browser browser, String what, int clusters) {
        List<?> loaded = (List<?>) browser.run("""
                const files = new Map(performance.getEntriesByType('resource')
                  .filter(file => !file.name.includes('/vendor/names/')).map(file => [file.name, file.encodedBodySize]));
                return [files.size + 1, [...files.values()].reduce((sum, size) => sum + size, 0),
                  [...files].map(([name, size]) => `${name.split('/').slice(4).join('/')} ${size}`).join(', ')];
                """);
        assertThat(((Number) loaded.get(0)).intValue())
                .as(what + ", requests: " + loaded.get(2))
                .isLessThanOrEqualTo(20 + 4 * clusters);
        assertThat(((Number) loaded.get(1)).intValue())
                .as(what + ", bytes: " + loaded.get(2))
                .isLessThanOrEqualTo(130_000);
    }

    private void seeNoObstacles(String what, Map<String, Object> rules) {
        assertThat(browser.run("""
                const { violations } = await axe.run(document, { ...args[0], resultTypes: ['violations'] });
                return violations.flatMap(v => v.nodes.map(n => `${v.id} at ${n.target}: ${n.failureSummary}`));
                """, rules)).as(what).isEqualTo(List.of());
    }
}
