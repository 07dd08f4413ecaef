package io.latchkey.cli.config.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedCluster;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code latchkey put --wait} and {@code latchkey delivery} with instances connected to each of three servers.
 */
class DeliveryCommandTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String WAIT_TIMEOUT = "300s";

    @TempDir
    private Path dir;

    private record Application(ConfigClient client, ConfigView view) {
        static Application start(String servers, String name) throws InterruptedException {
            ConfigClient client = ConfigClient.connect(ClientOptions.builder(servers)
                    .connectTimeout(LONG)
                    .sessionTimeout(Duration.ofSeconds(40))
                    .application(name)
                    .owner(name + "@host")
                    .build());
            return new Application(client, client.view("orders").ready(LONG));
        }
    }

    @Test
    void instances_on_every_server_are_counted_even_after_a_server_stops() throws Exception {
        List<Application> applications = new ArrayList<>();
        try (EmbeddedCluster cluster = new EmbeddedCluster(dir, Map.of())) {
            applications.add(Application.start(cluster.connectString(1) + "," + cluster.connectString(2), "shop"));
            applications.add(Application.start(cluster.connectString(2) + "," + cluster.connectString(1), "pay"));
            applications.add(Application.start(cluster.connectString(3) + "," + cluster.connectString(1), "mail"));
            String api = cluster.api(); // a server that has just lost its leader is skipped

            CliRun put = CliRun.of("put", "orders/pool.max", "20", "--wait", WAIT_TIMEOUT, "--api", api);
            assertThat(put.out()).as(put.err()).contains("3 of 3", "version 1");
            for (Application each : applications) {
                assertThat(each.view().getInt("pool.max", 0)).isEqualTo(20);
            }
            for (int id = 1; id <= 3; id++) {
                awaitDelivery(cluster.api(id), "3 applied, 0 pending, 0 refused, 0 offline");
            }
            assertThat(CliRun.of("delivery", "orders", "--api", api).out())
                    .contains("shop@host", "pay@host", "mail@host");

            CliRun refused = CliRun.of("put", "orders/pool.max", "many", "--wait", WAIT_TIMEOUT, "--api", api);
            assertThat(refused.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(refused.err()).contains("0 of 3", "version 2", "(mail@host): refused: pool.max");

            cluster.stop(3);
            CliRun after = CliRun.of("put", "orders/pool.max", "40", "--wait", WAIT_TIMEOUT, "--api", api);
            assertThat(after.out() + after.err()).contains("3 of 3", "version 3");
            applications.forEach(each -> each.client().close());
        }
    }

    @Test
    void an_unconfirmed_change_fails_and_an_unread_key_is_only_a_warning() throws Exception {
        try (EmbeddedCluster cluster = new EmbeddedCluster(dir, Map.of())) {
            Application shop = Application.start(cluster.connectString(1), "shop");
            ConfigView view = shop.view();
            view.onChange(change -> {
                if (change.key().equals("pool.max")) {
                    view.markUnconfirmed(change.key(), "bean 'pool' was built from the previous value");
                } else {
                    view.markUnread(change.key(), "nothing has read it");
                }
            });
            String api = cluster.api(2);
            assertThat(CliRun.of("put", "orders/pool.max", "1", "--strict", "--api", api)
                            .exitCode())
                    .isEqualTo(ExitCode.USAGE);
            CliRun.of("put", "orders/pool.max", "10", "--api", api);
            awaitDelivery(api, "1 unconfirmed");

            CliRun put = CliRun.of("put", "orders/pool.max", "10", "--wait", "300ms", "--api", api);
            assertThat(put.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(put.err()).contains("0 of 1", "unconfirmed: pool.max: bean 'pool'");
            assertThat(view.refused()).isEmpty();

            awaitDelivery(api, "0 applied, 0 pending, 0 refused, 0 offline, 1 unconfirmed");
            view.accept("pool.max");
            awaitDelivery(api, "1 applied");

            CliRun typo = CliRun.of("put", "orders/pool.mxa", "30", "--wait", WAIT_TIMEOUT, "--strict", "--api", api);
            assertThat(typo.exitCode()).as(typo.err()).isZero();
            assertThat(typo.err()).contains("WARNING: pool.mxa: nothing has read it");
            shop.client().close();
        }
    }

    @Test
    void gray_releases_select_by_name_and_appear_in_the_history() throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir)) {
            server.runOk("put", "orders/pool.max", "20");
            CliRun gray = server.run("gray", "start", "orders/pool.max", "50", "--instance", "orders-7");
            assertThat(gray.exitCode()).as(gray.err()).isZero();
            assertThat(gray.err()).contains("WARNING: no connected instance matches");
            server.runOk("put", "orders/pool.max", "30");
            server.runOk("gray", "widen", "orders", "1", "--instance", "orders-8", "-m", "another canary");

            assertThat(server.runOk("releases", "orders"))
                    .containsSubsequence("GRAY 1 CHANGED", "another canary", "CHANGE", "GRAY 1 STARTED", "CHANGE");
            assertThat(server.run("get", "orders/pool.max", "--at", "2").err())
                    .contains("gray release 1 (pool.max for orders-7) was active");
            assertThat(server.run("rollback", "orders", "--to-release", "1").err())
                    .contains("gray release 1 (pool.max for orders-8) remains active");
        }
    }

    @Test
    void gray_commands_warn_about_unknown_dropped_and_rejecting_instances() throws Exception {
        try (EmbeddedCluster cluster = new EmbeddedCluster(dir, Map.of())) {
            Application shop = Application.start(cluster.connectString(1), "shop");
            Application pay = Application.start(cluster.connectString(1), "pay");
            String api = cluster.api(1);
            CliRun.of("put", "orders/pool.max", "20", "--api", api);
            awaitDelivery(api, "2 applied");

            assertThat(gray(api, "start orders/pool.max 50 --instance shop@host --instance typo --dry-run"))
                    .contains("not connected or do not match: typo");
            assertThat(gray(api, "start orders/pool.max 50 --instance shop@host"))
                    .isEmpty();
            assertThat(gray(api, "widen orders 1 --instance shop@host --instance pay@host"))
                    .isEmpty();
            assertThat(gray(api, "widen orders 1 --instance pay@host"))
                    .contains("no longer receive the gray release: shop (shop@host)")
                    .doesNotContain("pay@host");

            Waiting.until("pay has the gray value", () -> pay.view().getInt("pool.max", 0) == 50);
            pay.view().refuse("pool.max", "is too large");
            Waiting.until(
                    "the rejection is reported",
                    () -> CliRun.of("gray", "list", "orders", "-o", "json", "--api", api)
                            .out()
                            .contains("is too large"));
            assertThat(gray(api, "promote orders 1 --override -m known"))
                    .contains("WARNING: pay (pay@host) has rejected", "is too large");
            shop.client().close();
            pay.client().close();
        }
    }

    /** Runs a gray subcommand that must succeed, and returns its standard error. */
    private static String gray(String api, String arguments) {
        CliRun run = CliRun.of(("gray " + arguments + " --api " + api).split(" "));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.err();
    }

    private static void awaitDelivery(String api, String expected) throws Exception {
        Waiting.until(
                api + " reports " + expected,
                () -> CliRun.of("delivery", "orders", "--api", api).out().contains(expected));
    }

    @Test
    void gray_release_is_started_retargeted_and_promoted() throws Exception {
        try (EmbeddedCluster cluster = new EmbeddedCluster(dir, Map.of())) {
            Application shop = Application.start(cluster.connectString(), "shop");
            String api = cluster.api();
            assertThat(CliRun.of("put", "orders/pool.max", "20", "--wait", WAIT_TIMEOUT, "--api", api)
                            .out())
                    .contains("1 of 1", "version 1");
            CliRun gray = CliRun.of("gray", "start", "orders/pool.max", "50", "--address", "127.0.0.1", "--api", api);
            assertThat(gray.out()).as(gray.err()).contains("gray release 1", "1 instance");
            Waiting.until("the instance has the gray value", () -> shop.view().getInt("pool.max", 0) == 50);
            assertThat(CliRun.of("gray", "list", "orders", "--api", api).out()).contains("pool.max", "127.0.0.1");
            CliRun other = CliRun.of("put", "orders/pool.max", "30", "--wait", WAIT_TIMEOUT, "--api", api);
            assertThat(other.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(other.err()).contains("0 of 1", "version 2", "pool.max", "gray release 1");
            assertThat(CliRun.of("delivery", "orders", "--api", api).out()).contains("gray releases:", "127.0.0.1");
            assertThat(CliRun.of("gray", "widen", "orders", "1", "--label", "zone=b", "--api", api)
                            .out())
                    .contains("0 instances");
            Waiting.until(
                    "the instance has the published value", () -> shop.view().getInt("pool.max", 0) == 30);
            assertThat(CliRun.of("gray", "promote", "orders", "1", "--api", api).exitCode())
                    .as("the key was updated concurrently")
                    .isEqualTo(ExitCode.CONFLICT);
            assertThat(CliRun.of("gray", "promote", "orders", "1", "--force", "--api", api)
                            .out())
                    .contains("orders release 3");
            Waiting.until(
                    "the instance has the promoted value", () -> shop.view().getInt("pool.max", 0) == 50);
            shop.client().close();
        }
    }
}
