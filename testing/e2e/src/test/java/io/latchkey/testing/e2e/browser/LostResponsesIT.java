package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The admin UI behind an unreliable network or a load balancer, which loses responses and events. */
@Tag("long")
class LostResponsesIT extends BrowserTestBase {
    LostResponsesIT() {
        super(1, "");
    }

    /** Confirms the open dialog. The server applies the release, but the page receives no response. */
    private void publishAndLoseResponse() {
        browser.fill("dialog input[name=author]", "Ann");
        browser.see("#publish-now:enabled");
        browser.run("""
                const real = window.fetch;
                window.fetch = async (address, options) => {
                  const response = await real(address, options);
                  if (!String(options.body).includes('"author"')) return response;
                  window.fetch = real;
                  throw new TypeError('Failed to fetch');
                };
                """);
        browser.click("#publish-now");
    }

    @Test
    void a_key_stays_deleted_after_the_deletion_is_repeated() throws Exception {
        others.publish("repeated", "pool", "one");
        openKey("repeated", "pool");
        browser.click("#key-menu");
        browser.click("#delete");
        publishAndLoseResponse();
        browser.see("dialog .banner.bad");
        browser.see("#meta", "Not published");
        browser.click("#publish-now");
        browser.awaitAbsent("dialog", "");
        browser.see("#meta", "Not published");
    }

    @Test
    void a_lost_response_is_reported_as_an_unknown_outcome() throws Exception {
        others.publish("unknown", "pool", "one");
        openKey("unknown", "pool");
        browser.append(" two");
        browser.click("#publish");
        publishAndLoseResponse();
        browser.see("dialog .banner.bad", "may have been applied");
        browser.click("#publish-now");
        browser.see("#meta", "Version 2");
        assertThat(others.text("unknown", "pool")).isEqualTo("one two");
    }

    @Test
    void changes_appear_while_the_event_stream_delivers_nothing() throws Exception {
        others.publish("stalled", "pool", "one");
        try (PathProxy proxy = new PathProxy(URI.create(cluster.api(1)))) {
            proxy.discardEvents();
            browser.open(proxy.address() + "/#/config/stalled/pool");
            browser.see("#meta", "Version 1");
            browser.see("[role=treeitem]", "pool");
            others.publish("stalled", "pool", "two");
            others.publish("stalled", "added", "1");
            browser.see("#meta", "Version 2");
            browser.see("[role=treeitem]", "added");
            browser.openUntouched("about:blank"); // before the proxy closes, which the console would report
        }
    }

    @Test
    void a_comparison_reports_that_it_cannot_be_updated() throws Exception {
        others.publish("shop-dev", "pool", "one");
        others.publish("shop-prod", "pool", "two");
        open("config/shop-prod?tab=compare");
        browser.see("#sides", "one");
        browser.run("""
                const real = window.fetch;
                window.fetch = (address, options) => String(address).includes('/shop-dev/')
                  ? Promise.reject(new TypeError('Failed to fetch'))
                  : real(address, options);
                """);
        browser.see("#panel-compare .banner.bad");
    }

    @Test
    void delivery_polls_are_spaced_if_each_reaches_a_server_with_another_revision() throws Exception {
        others.publish("balanced", "pool", "one");
        openKey("balanced", "pool");
        Object shortestGapMs = browser.run("""
                const real = window.fetch;
                const times = [];
                await new Promise(enough => {
                  window.fetch = (address, options) => {
                    if (String(address).includes('known=') && times.push(performance.now()) === 8) enough();
                    return real(String(address).replace('known=', 'known=9'), options);
                  };
                  document.getElementById('tab-delivery').click();
                });
                return Math.min(...times.slice(1).map((time, i) => time - times[i]));
                """);
        assertThat(((Number) shortestGapMs).doubleValue()).isGreaterThan(200);
    }
}
