package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void an_incomplete_response_is_reported_as_an_unknown_outcome() throws Exception {
        others.publish("incomplete", "pool", "one");
        openKey("incomplete", "pool");
        browser.append(" two");
        browser.click("#publish");
        browser.fill("dialog input[name=author]", "Ann");
        browser.run("""
                const real = window.fetch;
                window.fetch = async (address, options) => {
                  const response = await real(address, options);
                  if (!String(options.body).includes('"author"')) return response;
                  const body = new ReadableStream({ start: stream => stream.error(new TypeError('network error')) });
                  return new Response(body, response);
                };
                """);
        browser.click("#publish-now");
        browser.see("dialog .banner.bad", "may have been applied");
    }

    /** Opens the confirmation of a gray release, beside an earlier one that has the same targets and value. */
    private void prepareGrayRelease(String namespace) throws Exception {
        others.publish(namespace, "pool", "one");
        others.send(
                "POST",
                "namespaces/" + namespace + "/gray",
                "{'percent': 10, 'changes': [{'key': 'pool', 'value': 'one two'}]}");
        openKey(namespace, "pool");
        browser.append(" two");
        browser.click("#publish-some");
        browser.click("dialog .audience summary");
        browser.fill("dialog input[name=percent]", "10");
        browser.click("dialog input[name=unmatched]");
    }

    private List<Integer> grayReleases(String namespace) throws Exception {
        return others.send("GET", "namespaces/" + namespace + "/gray", "").getJsonArray("gray").stream()
                .map(release -> ((JsonObject) release).getInteger("number"))
                .toList();
    }

    @Test
    void a_gray_release_starts_once_if_the_user_retries() throws Exception {
        prepareGrayRelease("retried");
        publishAndLoseResponse();
        browser.see("dialog .banner.bad", "may have been applied");
        browser.click("#publish-now");
        browser.see("#arriving");
        assertThat(grayReleases("retried")).containsExactlyInAnyOrder(1, 2);
        browser.see("#arriving", "Gray release 2");
    }

    @Test
    void a_retry_does_not_abort_an_identical_gray_release_of_another_user() throws Exception {
        prepareGrayRelease("shared");
        publishAndLoseResponse();
        browser.see("dialog .banner.bad", "may have been applied");
        others.send(
                "POST",
                "namespaces/shared/gray",
                "{'author': 'Ben', 'percent': 10, 'changes': [{'key': 'pool', 'value': 'one two'}]}");
        browser.click("#publish-now");
        browser.see("#arriving", "Gray release 2");
        assertThat(grayReleases("shared")).containsExactlyInAnyOrder(1, 2, 3);
    }

    /** Chromium resends even a POST if a reused connection closes before the response. */
    @Test
    void only_the_first_gray_release_remains_if_the_browser_resends_the_request() throws Exception {
        prepareGrayRelease("resent");
        browser.fill("dialog input[name=author]", "Ann");
        browser.run("""
                const real = window.fetch;
                window.fetch = async (address, options) => {
                  if (String(options.body).includes('"author"')) await real(address, options);
                  return real(address, options);
                };
                """);
        browser.click("#publish-now");
        browser.see("#arriving");
        assertThat(grayReleases("resent")).containsExactlyInAnyOrder(1, 2);
        browser.see("#arriving", "Gray release 2");
    }

    @ParameterizedTest
    @CsvSource({"/pool?tab=delivery, /delivery", "/pool, /delivery", "?tab=clients, /clients"})
    void a_delivery_status_is_marked_as_outdated_while_its_polls_fail(String page, String path) throws Exception {
        others.publish("outdated", "pool", "one");
        open("config/outdated" + page);
        browser.see("main p.quiet", "No instance");
        browser.run("""
                const real = window.realFetch = window.fetch;
                window.fetch = (address, options) => String(address).includes(args[0])
                  ? Promise.reject(new TypeError('Failed to fetch'))
                  : real(address, options);
                """, path);
        browser.see(".banner.foot", "may be out of date");
        browser.run("window.fetch = window.realFetch;");
        browser.awaitAbsent(".banner.foot", "");
    }

    @Test
    void a_delivery_report_is_updated_if_another_server_has_the_same_revision() throws Exception {
        others.publish("revisions", "pool", "one");
        open("config/revisions?tab=releases&release=1");
        browser.see(".release", "No instance");
        browser.run("""
                const real = window.fetch;
                window.fetch = async (address, options) => {
                  const [, known] = String(address).match(/known=(\\d+)/) ?? [];
                  if (!known) return real(address, options);
                  const response = await real(address.replace('known=', 'known=9'), options);
                  return Response.json({ ...await response.json(), revision: known, pending: 7 });
                };
                """);
        browser.see(".release", "0 of 7");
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
        browser.see(".banner.foot", "may be out of date");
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
