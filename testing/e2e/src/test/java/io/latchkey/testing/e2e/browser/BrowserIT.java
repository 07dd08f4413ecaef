package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test driver's clicks on a page whose layout changes, as when a preview finishes loading. */
@Tag("e2e")
@TestInstance(Lifecycle.PER_CLASS)
class BrowserIT {
    @AutoClose
    private final Browser browser = new Browser();

    @ParameterizedTest
    @CsvSource({"pointerdown, marginTop", "pointermove, marginTop", "pointermove, paddingLeft"})
    void a_checkbox_that_moves_during_a_click_is_toggled_once(String event, String shift) {
        browser.openUntouched("about:blank");
        browser.run("""
                    document.body.innerHTML = '<label style="display: block"><input type="checkbox">Later</label>';
                    const label = document.querySelector('label');
                    label.addEventListener('%s', () => { label.style.%s = '60px'; });
                    window.toggles = 0;
                    label.addEventListener('change', () => window.toggles++);
                    """.formatted(event, shift));

        browser.click("input");

        assertThat(browser.run("return window.toggles")).isEqualTo(1L);
    }
}
