package io.latchkey.testing.e2e.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.testing.e2e.Waiting;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The Clients page, and registered services in the search and in the tree. */
@Tag("e2e")
class ServicesIT extends BrowserTestBase {
    private static final String PROVIDERS = "/dubbo/shop.Stock/providers";

    ServicesIT() {
        super(1, "");
    }

    @Test
    void lock_clients_are_listed_under_their_application_within_1280_pixels() throws Exception {
        String scheduler = "nightly-reconciliation-of-invoices-and-payments-eu-central-1";
        String lock = "tenants/acme_corporation_international/invoices/2027_01/reconciliation";
        try (LockClient billing = connect("billing");
                LockClient first = connect(scheduler);
                LockClient second = connect(scheduler)) {
            billing.lock(lock).acquire();
            first.lock(lock + "/a").acquire();
            second.lock(lock + "/b").acquire();
            first.group("workers_of_" + scheduler).join(new byte[0]);
            CompletionStage<?> waiting = second.lock(lock).acquireAsync(AcquireOptions.waitForever());
            browser.resize(1280, 768);

            open("locks");
            browser.see("main td", "billing@");
            go("sessions");
            browser.click("#sessions th button", scheduler);
            browser.see("#sessions th.part-of", scheduler);
            browser.see("#services td", "workers_of_");
            assertThat(browser.see("#sessions th.single", "billing").getText().lines())
                    .first()
                    .isEqualTo("billing");
            browser.screenshot("clients-1280");
            assertThat(
                            browser.run(
                                    "return [...document.querySelectorAll('html, .scroll')].map(e => e.scrollWidth > e.clientWidth)"))
                    .isEqualTo(List.of(false, false, false));
            assertThat(waiting.toCompletableFuture()).isNotDone();
        }
    }

    private LockClient connect(String application) {
        return LockClient.connect(ClientOptions.builder(cluster.server(1))
                .application(application)
                .sessionTimeout(Duration.ofSeconds(40))
                .build());
    }

    @Test
    void a_dubbo_provider_is_listed_searchable_and_readable_in_the_tree() throws Exception {
        CompletableFuture<WatchedEvent> connected = new CompletableFuture<>();
        try (ZooKeeper provider = new ZooKeeper(cluster.server(1), 300_000, connected::complete)) {
            Waiting.get(connected);
            for (String path : List.of("/dubbo", "/dubbo/shop.Stock", PROVIDERS)) {
                provider.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            String url = "dubbo://10.0.0.3:20880/shop.Stock?version=1.0&methods=" + "find,".repeat(1_500);
            provider.create(
                    PROVIDERS + "/" + URLEncoder.encode(url, UTF_8), null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            open("home");
            browser.click("#find");
            browser.fill("dialog.search input", "stock");
            browser.see("#found [aria-label=Services] [aria-selected=true]", "shop.Stock");
            browser.press(Keys.ENTER);

            browser.click("#services button", "shop.Stock");
            browser.see("#services .registrations", "dubbo://10.0.0.3:20880");
            browser.see("#services .registrations", Long.toHexString(provider.getSessionId()));
            browser.click("#services summary");
            browser.see("#services .registrations", "version=1.0");
            browser.screenshot("services");

            browser.click("#services a", PROVIDERS);
            String label = "dubbo://10.0.0.3:20880/shop.Stock?version=1.0";
            assertThat(browser.see("main li a", label).getText()).hasSize(100);
            browser.click("main li a", label);
            browser.see(".crumbs", label);
            browser.see("#stat", "Stat");

            // This is how Dubbo protects its registrations if it has credentials.
            provider.addAuthInfo("digest", "shop:secret".getBytes(UTF_8));
            provider.setACL(PROVIDERS, Ids.CREATOR_ALL_ACL, -1);
            go("sessions");
            browser.see("#services", "ACLs hide some registrations");
            assertThat(browser.see("main").getText()).doesNotContain("shop.Stock");
            browser.screenshot("services-restricted");
            browser.click("#override-acl");
            browser.fill(
                    "dialog input[name=key]",
                    Files.readString(cluster.dataDir(1).resolve("admin.key")).strip());
            browser.press(Keys.ENTER);
            browser.click("#services button", "shop.Stock");
            browser.see("#services .registrations", "dubbo://10.0.0.3:20880");
            browser.see("#services", "Includes protected registrations");
            assertThat(browser.consoleErrors()).allMatch(error -> error.contains("status of 401"));
        }
    }
}
