package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Checks the current view for accessibility violations and horizontal overflow. */
final class AccessibilityCheck {
    private final Browser browser;

    /** Injects axe, which stays available until the page is reloaded. */
    AccessibilityCheck(Browser browser) throws IOException {
        this.browser = browser;
        try (InputStream script = AccessibilityCheck.class.getResourceAsStream("/axe.min.js")) {
            String axe = new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
            browser.run(axe + "\nwindow.axe = axe;");
        }
    }

    /** @param screenshot the file name, without an extension */
    void check(String what, String screenshot) {
        assertNoViolations(what, Map.of());
        browser.resize(360, 800);
        assertThat(
                        browser.run(
                                "return [document.documentElement, ...document.querySelectorAll('main, .page, .work, dialog')]"
                                        + ".filter(e => e.scrollWidth > e.clientWidth).map(e => e.tagName + '.' + e.className)"))
                .as("overflows horizontally: " + what)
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
        checkContrast(screenshot + ", dark");
        browser.screenshot(screenshot + "-dark");
        browser.run("delete document.documentElement.dataset.theme");
        check(screenshot, screenshot);
    }

    /** For a view that has passed the full check in another theme. */
    void checkContrast(String what) {
        assertNoViolations(what, Map.of("runOnly", List.of("color-contrast")));
    }

    /**
     * Checks the size of a page's responses before any interaction, including API responses. Excludes the
     * Chinese font subsets, which only systems without such a font request.
     */
    static void checkWeight(Browser browser, String what) {
        List<?> loaded = (List<?>) browser.run("""
                const files = new Map(performance.getEntriesByType('resource')
                  .filter(file => !file.name.includes('/vendor/names/')).map(file => [file.name, file.encodedBodySize]));
                return [[...files.values()].reduce((sum, size) => sum + size, 0),
                  [...files].map(([name, size]) => `${name.split('/').slice(4).join('/')} ${size}`).join(', ')];
                """);
        assertThat(((Number) loaded.get(0)).intValue())
                .as(what + ", bytes: " + loaded.get(1))
                .isLessThanOrEqualTo(130_000);
    }

    private void assertNoViolations(String what, Map<String, Object> rules) {
        assertThat(browser.run("""
                const { violations } = await axe.run(document, { ...args[0], resultTypes: ['violations'] });
                return violations.flatMap(v => v.nodes.map(n => `${v.id} at ${n.target}: ${n.failureSummary}`));
                """, rules)).as(what).isEqualTo(List.of());
    }
}
