package io.latchkey.testing.e2e.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.e2e.Waiting;
import java.net.URLEncoder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Registered services on the Clients page, in the search and in the tree. */
@Tag("e2e")
class ServicesIT extends BrowserTestBase {
    private static final String PROVIDERS = "/dubbo/shop.Stock/providers";

    ServicesIT() {
        super(1, "");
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
        }
    }
}
