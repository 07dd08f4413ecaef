package io.latchkey.testing.e2e.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Compare with a remote cluster that requires authentication. */
@Tag("e2e")
class OtherClustersIT {
    private static final String PASSWORD = "correct horse";

    @Test
    void values_are_copied_between_clusters_after_signing_in_to_the_remote_one(@TempDir Path dir) throws Exception {
        Path[] of = {Files.createDirectory(dir.resolve("home")), Files.createDirectory(dir.resolve("staging"))};
        try (Cluster staging = Cluster.startedWithHttp(of[1], 1, "adminKeyRequired: false");
                Cluster home = Cluster.startedWithHttp(of[0], 1, "otherClusters: {staging: '" + staging.api(1) + "'}");
                Browser browser = new Browser()) {
            ConcurrentEditor here = new ConcurrentEditor(home.api(1));
            ConcurrentEditor there = new ConcurrentEditor(staging.api(1));
            here.publish("orders", "pool.max", "10");
            there.publish("orders", "pool.max", "20");
            there.publish("orders", "retries", "3");
            there.createAdministrator("eve", PASSWORD);

            browser.open(home.api(1) + "/#/config/orders?tab=compare");
            browser.click("button.enter", "Sign in to staging");
            browser.fill("dialog input[name=user]", "eve");
            browser.fill("dialog input[name=password]", "another horse");
            browser.press(Keys.ENTER);
            browser.see("dialog .banner.bad", "Incorrect username or password");
            browser.fill("dialog input[name=password]", PASSWORD);
            browser.press(Keys.ENTER);
            browser.see("#sides thead", "staging/orders");
            browser.openUntouched(home.api(1) + "/?again#/config/orders?tab=compare");
            browser.see("#sides", "retries");
            AccessibilityCheck.checkWeight(browser, "two clusters");
            new AccessibilityCheck(browser).check("two clusters", "clusters");

            browser.click("#sides button[aria-label='Copy pool.max to orders']");
            browser.seeDiff("10", "20");
            browser.fill("dialog input[name=author]", "Ann");
            browser.click("#publish-now");
            browser.see(".toast", "Published 1 change to orders");
            assertThat(here.text("orders", "pool.max")).isEqualTo("20");

            here.publish("orders", "pool.max", "30");
            browser.see("#sides", "30");
            browser.click("#sides input[aria-label='pool.max']");
            browser.click(".copy-to", "Copy 1 to staging/orders");
            browser.seeDiff("20", "30");
            browser.click("dialog button[name=draft]");
            browser.see(".toast", "Saved 1 draft in staging/orders");
            browser.click("#sides input[aria-label='pool.max']");
            browser.click(".copy-to", "Copy 1 to staging/orders");
            browser.click("dialog input[name=replaced]");
            browser.click("#publish-now");
            browser.see("#sides", "retries");
            browser.awaitAbsent("#sides", "pool.max");

            browser.click("button", "Sign out");
            browser.see("button.enter", "Sign in to staging");
            browser.awaitAbsent("#sides", "retries");
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    @Test
    void signing_out_also_ends_the_session_in_a_remote_cluster(@TempDir Path dir) throws Exception {
        Path[] of = {Files.createDirectory(dir.resolve("home")), Files.createDirectory(dir.resolve("staging"))};
        try (Cluster staging = Cluster.startedWithHttp(of[1], 1, "adminKeyRequired: false");
                Cluster home = Cluster.startedWithHttp(
                        of[0], 1, "adminKeyRequired: false\n  otherClusters: {staging: '" + staging.api(1) + "'}");
                Browser browser = new Browser()) {
            for (Cluster cluster : new Cluster[] {home, staging}) {
                ConcurrentEditor editor = new ConcurrentEditor(cluster.api(1));
                editor.publish("orders", "pool.max", "10");
                editor.createAdministrator("eve", PASSWORD);
            }
            browser.open(home.api(1) + "/#/config/orders?tab=compare");
            signIn(browser, ".door");
            browser.click("button.enter", "Sign in to staging");
            signIn(browser, "dialog");
            browser.see("button.plain", "Sign out");

            browser.click("#account");
            browser.click("#sign-out");
            signIn(browser, ".door");
            browser.see("button.enter", "Sign in to staging");
        }
    }

    private static void signIn(Browser browser, String form) {
        browser.fill(form + " input[name=user]", "eve");
        browser.fill(form + " input[name=password]", PASSWORD);
        browser.press(Keys.ENTER);
        browser.awaitAbsent(form, "");
    }
}
