package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LockClient;
import io.latchkey.testing.e2e.TolerantClients;
import java.net.URI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The UI behind a proxy, when a response is missing or late. Each test has a new origin, and so an empty cache. */
@Tag("long")
class LoadingIT extends BrowserTestBase {
    private static final String EDITOR = "/vendor/editor.js";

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
    void locks_page_works_while_the_history_is_unavailable() throws Exception {
        try (LockClient client = TolerantClients.lockClient(cluster.server(1))) {
            client.lock("brief").acquire().close();
        }
        proxy.hide("/locks/history");

        browser.open(proxy.address() + "/#/locks");
        browser.see("main", "No lock is held");
        browser.see("main .banner.bad", "Could not load the list");

        proxy.restore("/locks/history");
        browser.click("main .banner.bad button", "Retry");
        browser.see("#latest-holds a", "brief");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains("/locks/history"));
    }

    @Test
    void page_whose_script_was_replaced_by_an_upgrade_asks_for_a_reload() {
        browser.open(proxy.address() + "/#/locks");
        browser.see("h1", "Locks");
        proxy.hide(".js");

        go("tree");

        browser.see(".toast", "reload the page");
        assertThat(browser.consoleErrors()).allMatch(error -> error.contains(".js"));
    }

    @Test
    void text_typed_before_the_editor_loads_is_kept_with_its_cursor_and_line_endings() throws Exception {
        others.publish("early", "lines", "a=1\r\nb=2");
        proxy.hold(EDITOR);
        browser.open(proxy.address() + "/#/config/early/lines");
        browser.click("code-editor");
        browser.pressWithControl(Keys.END.toString());
        browser.press(Keys.ENTER, "c=35", Keys.LEFT);

        proxy.release(EDITOR);
        browser.seeEditorText("a=1");
        browser.press("4");

        assertThat(publish("lines")).isEqualTo("a=1\r\nb=2\r\nc=345");
    }

    @Test
    void a_value_can_be_edited_and_published_while_the_editor_is_loading() throws Exception {
        others.publish("early", "size", "20");
        proxy.hold(EDITOR);
        browser.open(proxy.address() + "/#/config/early/size?edit=1");
        browser.until("the editor has the focus", () -> browser.focusIsOn("code-editor"));
        browser.press("1");

        assertThat(publish("size")).isEqualTo("120");
    }

    @Test
    void text_typed_before_the_value_loads_is_kept() throws Exception {
        others.publish("early", "slow", "0");
        proxy.hold("/keys/slow");
        browser.open(proxy.address() + "/#/config/early/slow?edit=1");
        browser.see("main textarea:focus");
        browser.press("12");

        proxy.release("/keys/slow");
        browser.seeEditorText("120");
        browser.press("3");

        assertThat(publish("slow")).isEqualTo("1230");
    }

    /** Publishes the edited value and returns what the server has stored. */
    private String publish(String key) throws Exception {
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.click("#publish-now");
        browser.see("main .badge", "Version 2");
        return others.text("early", key);
    }
}
