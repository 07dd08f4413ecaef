package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

@Tag("long")
class DescriptionsIT extends BrowserTestBase {
    DescriptionsIT() {
        super(1, "");
    }

    @Test
    void description_survives_a_conflict_a_rename_and_a_copy() throws Exception {
        others.publish("shop", "max", "20");
        others.publish("other", "min", "1");
        openKey("shop", "max");
        browser.click("#describe:enabled");
        browser.fill("dialog input[name=description]", "Connections <b>per</b> instance");
        others.send("POST", "namespaces/shop/descriptions", "{'changes': [{'key': 'max', 'description': 'theirs'}]}");
        browser.press(Keys.ENTER);
        browser.see("dialog .banner.bad", "theirs");
        browser.click("dialog button[type=submit]:enabled");
        browser.see("#description", "<b>per</b>");
        assertThat(others.send("GET", "namespaces/shop/releases", "").getJsonArray("releases"))
                .hasSize(1);
        browser.screenshot("description-key");

        browser.click("#key-menu");
        browser.click("#rename");
        browser.fill("dialog input[name=name]", "limit");
        browser.press(Keys.ENTER);
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now:enabled");
        browser.see(".where h1", "limit");
        browser.see("#description", "Connections");
        open("config/shop");
        browser.see("#keys th[title=limit] .description", "Connections");
        browser.screenshot("description-table");

        open("config/shop?tab=compare&with=other");
        browser.click("#sides .next");
        browser.click("#publish-now:enabled");
        browser.awaitAbsent("#publish-now", "");
        browser.run("location.hash = '#/config/other';");
        browser.see("#keys th[title=limit] .description", "Connections");
    }
}
