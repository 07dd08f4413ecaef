package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Viewing and restoring a namespace at a point in time. */
@Tag("e2e")
class PointInTimeIT extends BrowserTestBase {
    PointInTimeIT() {
        super(1, "");
    }

    private void publish(String namespace, String key, String value, String author, String why) throws Exception {
        others.publish(namespace, key, value.getBytes(StandardCharsets.UTF_8), author, why);
    }

    @Test
    void changes_since_a_point_in_time_are_attributed_and_restored() throws Exception {
        publish("night", "pool.max", "20", "Ann", "first");
        publish("night", "calm", "1", "Ann", "first");
        publish("night", "gone", "x", "Ann", "first");
        Instant then = instantBetweenChanges();
        publish("night", "pool.max", "60", "Ben", "Black Friday");
        publish("night", "made", "y", "Cy", "a new feature");
        others.delete("night", "gone");
        open("config/night?at=" + then);
        browser.see("#past", "3 differences");
        browser.see("#then tr", "Black Friday");
        browser.see("#then tr", "a new feature");
        browser.see("#then tr", "deleted");
        browser.click("#then button[aria-label='View diff pool.max']");
        browser.seeDiff("20", "60");
        new AccessibilityCheck(browser).check("the past", "past");

        browser.click("#then input[aria-label='pool.max']");
        browser.click("#go-back", "Restore 1");
        browser.seeDiff("60", "20");
        browser.fill("dialog input[name=author]", "Dan");
        browser.see("#publish-now:enabled");
        browser.press(Keys.TAB, "too many");
        publish("night", "pool.max", "70", "Eve", "nobody has seen this yet");
        browser.press(Keys.ENTER);
        browser.see("dialog .banner.warn", "Later changes by Eve");
        browser.seeDiff("70", "20");
        browser.screenshot("past-late");
        assertThat(others.text("night", "pool.max")).isEqualTo("70");
        browser.click("dialog input[name=overwrite]");
        browser.click("#publish-now");
        browser.see("#past", "2 differences");
        assertThat(others.text("night", "pool.max")).isEqualTo("20");
        assertThat(others.has("night", "made")).isTrue();

        browser.click("#go-back", "Restore all 2");
        browser.see("dialog", "0 changed, 1 new, 1 deleted");
        browser.click("#publish-now");
        browser.see("#past", "no changes since");
        assertThat(others.text("night", "gone")).isEqualTo("x");
        assertThat(others.has("night", "made")).isFalse();
        browser.click("#now");
        browser.see("#keys", "pool.max");
        openKey("night", "pool.max");
        browser.see("#meta", "by Dan");
        browser.see("#meta", "too many");
    }

    @Test
    void evicted_history_and_future_times_are_reported_instead_of_shown_as_empty() throws Exception {
        others.publish("known", "busy", "0");
        others.publish("known", "calm", "1");
        Instant then = instantBetweenChanges();
        for (int i = 1; i <= 101; i++) {
            others.publish("known", "busy", "v" + i);
        }
        open("config/known?at=" + then);
        browser.see("main .banner", "no longer retained: busy");
        browser.see("#past", "no changes since");
        browser.choose("#when input", "2001-02-03T04:05");
        browser.see("#past", "there were no keys");
        browser.choose("#when input", "9999-02-03T04:05");
        browser.see("#no-past", "is in the future");
        open("config/known?at=yesterday");
        browser.see("main", "'yesterday' must be a release number");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("at=yesterday"));
    }
}
