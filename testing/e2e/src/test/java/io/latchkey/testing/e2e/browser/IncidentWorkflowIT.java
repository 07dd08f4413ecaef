package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.testing.e2e.TolerantClients;
import io.latchkey.testing.e2e.Waiting;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The steps of an operator during a production incident. */
@Tag("long")
class IncidentWorkflowIT extends BrowserTestBase {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final int INSTANCES = 10;
    private static final String PASSWORD = "correct horse";
    private static final int CLICKS_MAX = 15;

    IncidentWorkflowIT() {
        super(1, "adminKeyRequired: false");
    }

    /** @param group the heading of the search result */
    private void find(String words, String group, String found) {
        browser.pressWithControl("k");
        browser.fill("dialog input", words);
        browser.see("[aria-label='" + group + "'] [role=option][aria-selected=true]", found);
        browser.press(Keys.ENTER);
    }

    /** Finds a value, publishes it to one instance and then to all, and rolls it back. */
    private void publishAndRollBack() throws Exception {
        find("backoff", "Keys", "risk/back-off.ms");
        browser.see("code-editor:focus-within");
        browser.pressWithControl("a");
        browser.press("250");
        browser.see("main .badge", "edited");
        browser.click("#publish-some");
        browser.click("dialog .ticks label", "risk-3");
        browser.see("#matching", "1 of 10 connected instances matches");
        browser.fill("dialog input[name=author]", "Ann");
        browser.see("#publish-now:enabled");
        browser.press(Keys.ENTER);
        browser.see("#arriving", "1 of 1 targeted instance has 250");
        browser.click("#arriving button.primary", "Publish to all");
        browser.click("#publish-now");
        browser.see("#arriving", "10 of 10 instances have 250");
        browser.press(Keys.ENTER);
        browser.click("#tab-history");
        browser.see(".versions", "100 → 250");
        browser.see(".versions", "Ben · “as agreed”");
        browser.click(".versions button", "Version 1");
        browser.click("#restore");
        browser.see("dialog input[name=comment]:focus");
        browser.see("#publish-now:enabled");
        browser.press("too slow", Keys.ENTER);
        browser.see("#arriving", "applied by all instances");
        browser.press(Keys.ENTER);
        browser.awaitAbsent("dialog", "");
        browser.see("main .badge", "Version 3");
        assertThat(others.text("risk", "back-off.ms")).isEqualTo("100");
    }

    private void forceReleaseNightlyLock() throws Exception {
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                LockLease lease = client.lock("reports/nightly").acquire()) {
            var waiting = client.lock("reports/nightly")
                    .acquireAsync(AcquireOptions.waitForever().withOwnerInfo("nightly-job"));
            find("nightly-job", "Locks", "reports/nightly");
            browser.see("#told", "1 waiting");
            browser.click("td button[aria-label^='Force release']");
            browser.fill("dialog input[name=reason]", "its host is gone");
            browser.press(Keys.ENTER);
            Waiting.get(lease.lost());
            Waiting.get(waiting).close();
        }
    }

    /** Enables authentication and creates a user who can edit the namespace. */
    private void grantWriteAccess(String namespace) throws Exception {
        others.send("PUT", "access/roles/anonymous", "{'rules': ['read config:']}"); // for the instances
        others.createAdministrator("ann", PASSWORD);
        open("home");
        browser.fill(".door input[name=user]", "ann");
        browser.press(Keys.TAB, PASSWORD, Keys.ENTER);
        go("access");
        browser.click("#new-user");
        browser.fill("dialog input[name=user]", "eve");
        browser.click("dialog input[value='editor:" + namespace + "']");
        browser.fill("dialog input[name=password]", PASSWORD);
        browser.press(Keys.TAB, PASSWORD, Keys.ENTER);
        browser.see("td .badge", "editor:" + namespace);
    }

    @Test
    void incident_workflow_stays_within_its_click_budget() throws Exception {
        others.publish("risk", "back-off.ms", "100".getBytes(StandardCharsets.UTF_8), "Ben", "as agreed");
        List<ConfigClient> clients = new ArrayList<>();
        for (int i = 0; i < INSTANCES; i++) {
            clients.add(ConfigClient.connect(ClientOptions.builder(cluster.server(1))
                    .connectTimeout(LONG)
                    .application("risk-engine")
                    .owner("risk-" + i)
                    .label("pod", "pod-" + i)
                    .build()));
            clients.get(i).view("risk").ready(LONG);
        }
        open("home");
        browser.see("h1", "up to date");
        int before = browser.clicks();
        publishAndRollBack();
        forceReleaseNightlyLock();
        find("risk", "Namespaces", "risk");
        browser.click("#when input");
        browser.choose("#when input", "2020-01-01T03:00");
        browser.see("#past", "there were no keys");
        grantWriteAccess("risk");
        assertThat(browser.clicks() - before).isLessThanOrEqualTo(CLICKS_MAX);
        clients.forEach(ConfigClient::close);
    }
}
