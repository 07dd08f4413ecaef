package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.AgedState;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.webhook.WebhookQueue;
import io.latchkey.zab.testing.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zookeeper.proto.DeleteRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster keeps working when its counters wrap, and stops growing when its retained collections are full. */
class AgedClusterTest {
    private static final String ARCHIVE = "/namespaces/" + AgedState.BUSY_KEY.namespace();

    private final WebhookInbox backlog = new WebhookInbox();

    @AfterEach
    void stopReceiver() {
        backlog.close();
    }

    private AgedState fullState() {
        return new AgedState()
                .withZnodes(Integer.MAX_VALUE - AgedState.MARGIN, ReservedPath.DRAFTS, ReservedPath.DELETED_KEYS)
                .withHistory(HistoryLimits.DEFAULT.deletedKeys())
                .withEndedTokens()
                .withLockRecords()
                .withWebhookBacklog(backlog.url())
                .withFullAuditLog();
    }

    @Test
    @Tag("long")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void model_holds_on_an_old_cluster() {
        AgedState state = fullState();
        Seeds.forLongRun(4).overriddenBy("model.seeds").stream().forEach(seed -> {
            Explorer.Failure failure =
                    Explorer.run(new Run(state), Operations.sequence(seed, Explorer.STEPS_PER_SEED), new HashSet<>());
            if (failure != null) {
                throw new AssertionError(
                        "-Dmodel.seeds=" + seed + " fails at step "
                                + failure.steps().size(),
                        failure.violation());
            }
        });
    }

    @Test
    @Tag("long")
    void old_cluster_does_not_grow() throws Exception {
        try (Run run = new Run(fullState())) {
            run.prepare();
            Lifecycles lifecycles = new Lifecycles(run);
            // Each round adds two releases, two gray release events and a rollout.
            for (int i = 0; i < ReleaseStore.DEFAULT_RETAINED / 2 + AgedState.MARGIN; i++) {
                lifecycles.configuration(AgedState.BUSY_KEY.namespace(), "filler-" + i);
            }
            lifecycles.all("first");
            int znodes = lifecycles.storedPaths().size();

            lifecycles.configuration(AgedState.BUSY_KEY.namespace(), "second");
            lifecycles.all("second");
            lifecycles.forcedRelease("stuck");

            assertThat(lifecycles.storedPaths().size()).isEqualTo(znodes);
            assertThat(backlog.drain(run.server)).hasSizeGreaterThan(WebhookQueue.EVENTS_MAX);
        }
    }

    @Test
    void deleted_objects_leave_only_audit_records() throws Exception {
        try (Run run = new Run()) {
            run.prepare();
            Lifecycles lifecycles = new Lifecycles(run);
            lifecycles.all("first"); // Creates the shared parents.
            Set<String> before = lifecycles.storedPaths();

            lifecycles.all("second");

            assertThat(lifecycles.storedPaths())
                    .filteredOn(path -> !before.contains(path) && !path.startsWith(AccessStore.ROOT + "/audit/"))
                    .isEmpty();
        }
    }

    @Test
    void key_versions_and_release_numbers_restart_without_affecting_delivery_or_undo() throws Exception {
        try (Run run = new Run(new AgedState().withHistory(0))) {
            run.prepare();
            Lifecycles api = new Lifecycles(run);
            try (ConfigClient client = ModelServer.await(ConfigClient.connectAsync(api.clientOptions()));
                    ConfigView view = client.view("archive")) {
                for (int version : List.of(HistoryLayout.NUMBER_MAX - 1, HistoryLayout.NUMBER_MAX, 1)) {
                    assertThat(ModelServer.await(client.publish("archive/busy", "v" + version)))
                            .isEqualTo(version);
                    Waiting.until(
                            "the value is delivered",
                            () -> view.getString("busy", "").equals("v" + version));
                }

                api.send("POST", ARCHIVE + "/releases/1/undo", "{}");

                Waiting.until(
                        "the undo is delivered",
                        () -> view.getString("busy", "").equals("v" + HistoryLayout.NUMBER_MAX));
                assertThat(api.send("GET", ARCHIVE + "/releases", null).list("releases"))
                        .hasSize(2);
            }
        }
    }

    @Test
    void high_sequence_numbers_raise_a_warning_until_the_znode_is_deleted() throws Exception {
        try (Run run = new Run(new AgedState()
                .withZnodes(999_999_999, "/locks/young")
                .withZnodes(1_000_000_000, "/locks/busy")
                .withZnodes(1L << 31, "/locks/wrapped"))) {
            run.prepare();
            Lifecycles api = new Lifecycles(run);
            Supplier<String> status = () -> api.send("GET", "/cluster", null).text();
            try (LockClient client = LockClient.connect(api.clientOptions())) {
                for (String name : List.of("young", "wrapped", "busy")) {
                    client.lock(name).acquire().close();
                }
            }
            Waiting.until("the warning is raised", () -> status.get().contains("/locks/busy"));
            assertThat(status.get()).contains("/locks/wrapped").doesNotContain("/locks/young");

            api.send("DELETE", "/tree?path=/locks/busy", null);
            try (ClientPortSession session = new ClientPortSession(run.server.clientPort())) {
                assertThat(session.authenticate(run.accounts.get(Actor.ANN).token()))
                        .isTrue();
                assertThat(session.call(OpCode.DELETE, new DeleteRequest("/locks/wrapped", -1))
                                .error())
                        .isEqualTo(ErrorCode.OK);
            }

            Waiting.until("the warnings are cleared", () -> !status.get().contains("the sequence numbers of"));
        }
    }
}
