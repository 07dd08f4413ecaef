package io.latchkey.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.change.ConfigChange;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.write.Authority;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConfigWriterRetryTest {
    private final Vertx vertx = Vertx.vertx();
    private final Context loop = vertx.getOrCreateContext();
    private final ScriptedEngine engine = new ScriptedEngine();

    /** Plans a new array in each attempt, as a write that encodes a record does. */
    private record TrackedWrite(String namespace, List<WeakReference<byte[]>> planned) implements ConfigWrite {
        @Override
        public Collection<String> keys(ConfigTree config) {
            return List.of("key");
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            byte[] value = {'v'};
            planned.add(new WeakReference<>(value));
            return new KeyWrite(new ConfigKey(namespace, "key"), value, WriteCondition.NONE).plan(config, by);
        }
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private <T> T onLoop(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> loop.runOnContext(ignored -> task.run()))
                .join();
    }

    @Test
    void pending_retry_does_not_retain_the_plan_of_the_failed_attempt() {
        LocalTreeView view = onLoop(() -> LocalTreeView.attach(loop, engine));
        ConfigWriter writer = new ConfigWriter(
                view,
                new PendingStores(new DraftRecords()),
                new MemoryLedger(MemoryBudget.ofProcess()).expansions,
                () -> 0);
        TrackedWrite write = new TrackedWrite("orders", new ArrayList<>());

        Future<ConfigWriter.AppliedChange> result = onLoop(() -> {
            // The view does not see these yet, so the first attempt creates the folders again and fails.
            for (String path : List.of("/config", "/config/orders")) {
                engine.commit(Submission.ofServer(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT)));
            }
            return writer.perform(new ConfigChange(write, Provenance.SERVER, Authority.SERVER, Caller.SERVER));
        });
        int attempts = onLoop(() -> {
            engine.publish();
            view.catchUp();
            return write.planned().size();
        });
        onLoop(() -> null); // Lets the loop drop the task that delivered the failure.
        System.gc();

        assertThat(attempts).isEqualTo(2);
        assertThat(result.isComplete()).isFalse();
        assertThat(write.planned().get(0).get()).isNull();
    }
}
