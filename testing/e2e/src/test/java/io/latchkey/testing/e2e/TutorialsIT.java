package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import io.latchkey.client.testing.Tools;
import io.latchkey.testing.e2e.browser.DocumentedSteps;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Follows the quick start and then the tutorials with the real tools, on one development server as a reader does. */
@Tag("e2e")
@SharedWorkstation
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TutorialsIT {
    private static Workstation workstation;

    @AutoClose
    private static Program server;

    @BeforeAll
    static void start(Workstation shared) {
        workstation = shared;
        server = workstation.startServer();
    }

    private static void publishWorkers(int workers) {
        CommandResult put = workstation.runInProcess("put", "orders/workers", String.valueOf(workers));
        assertThat(put.exitCode()).as(put.output()).isZero();
    }

    @Test
    @Order(1)
    void each_quick_start_program_holds_the_lock_and_receives_updates() throws Exception {
        Tools.require("node");
        Tools.require("python3");
        List<String> programs = ManualPages.blocks(Repository.ROOT.resolve("docs/quick-start.md"))
                .filter(block -> block.contains("report"))
                .toList();
        assertThat(programs).hasSize(4);
        int workers = 2;
        for (String program : programs) {
            publishWorkers(workers);
            // Either port of the server is enough: clients discover the other one.
            try (Program running = workstation.start("unset LATCHKEY_API\n" + program)) {
                running.awaitOutput("workers: " + workers++);
                assertThat(workstation.runInProcess("locks", "report").output()).contains("holds");
                publishWorkers(workers);
                running.awaitOutput("workers: " + workers++);
                assertThat(running.awaitExit()).isZero();
            }
        }
        try (Program running = workstation.start("unset LATCHKEY_SERVER\nbin/latchkey lock one -- true")) {
            assertThat(running.awaitExit()).as(running.output()).isZero();
        }
    }

    @Test
    void lock_tutorial_shows_the_real_output() throws Exception {
        try (Tutorial page = new Tutorial("lock-tutorial", workstation)) {
            try (Program job = page.start()) {
                page.followUntil("Press Enter in terminal A");
                job.sendLine("");
                assertThat(job.awaitExit()).isZero();
            }
            page.followUntil("do not press Enter yet");
            try (Program holder = page.start()) {
                holder.freeze();
                page.followUntil("resume the first program");
                holder.thaw();
                holder.sendLine("");
                assertThat(holder.awaitExit()).as(holder.output()).isZero();
                page.expectOutputOf(holder);
            }
            page.followToEnd();
        }
    }

    @Tag("long")
    @Test
    void configuration_tutorial_shows_the_real_output() throws Exception {
        try (Tutorial page = new Tutorial("configuration-tutorial", workstation)) {
            page.followUntil("Start it in terminal A");
            try (Program shop = page.start()) {
                page.followUntil("Terminal A shows");
                page.expectOutputOf(shop);
                page.followUntil("logs the reason");
                page.expectOutputOf(shop);
                page.followUntil("Verify that the instance");
                Waiting.until(
                        "the instance acknowledges the rollback",
                        () -> workstation
                                .runInProcess("delivery", "shop")
                                .output()
                                .contains("0 pending"));
                page.followToEnd();
                shop.interrupt();
                shop.awaitExit();
            }
        }
    }

    @Test
    void admin_ui_tutorial_names_the_real_controls() throws Exception {
        try (Tutorial page = new Tutorial("admin-ui-tutorial", workstation);
                DocumentedSteps browser = new DocumentedSteps(workstation.api())) {
            while (!page.instructions().contains("leave it running")) {
                browser.follow(page.instructions());
                page.followNext();
            }
            browser.follow(page.instructions());
            try (Program instance = page.start()) {
                browser.follow(page.instructions());
                page.followToEnd();
                assertThat(instance.running()).as(instance.output()).isTrue();
            }
        }
    }
}
