package io.latchkey.server.rollout;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.HealthReport;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.RolloutSettings;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.namespace.NamespaceSettingsWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.GrayOverlay;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real evaluator, delivery table and transactions of one namespace in simulated time. Only the instances, the
 * timer and the network are simulated.
 */
final class SimulatedRollout {
    static final long GRACE_MS = 10_000;
    static final long HOLD_MS = 30_000;
    static final long TICK_MS = 2_000;
    static final ConfigKey KEY = new ConfigKey("shop", "max");
    static final String OLD = "old";
    static final String NEW = "new";

    private static final Note NOTE = new Note("ann", "");
    private static final long START_MS = 1_800_000_000_000L;

    /** What an instance does while it has the new value. */
    enum Reaction {
        APPLIES,
        REJECTS,
        CRASHES,
        /** Fails through a path that reports a clean exit, as a JVM does. */
        EXITS,
        HANGS,
        UNHEALTHY,
        NEEDS_RESTART,
        UNCONFIRMED,
        OVERRIDES,
        UNREAD,
        UNREADY
    }

    /** One process. */
    final class Instance {
        final ConfigSubscriber subscriber;
        boolean connected = true;
        /** False once the process has crashed, even if the server has not detected it. */
        boolean alive = true;

        /** Whether it only loads the values for an application that is starting, and acknowledges nothing. */
        boolean loader;

        private final GrayOverlay overlay;
        final boolean startedWithNew;
        private long newSinceMs = -1;
        private long valueZxid = -1;
        private String value = "";
        private @Nullable List<Object> acknowledged;

        private Instance(String application, String name, int feed, Map<String, String> labels) {
            subscriber = new ConfigSubscriber(++clients, feed, "shop", "", application, name, "127.0.0.1", labels);
            deliveries.joined(subscriber, 0);
            overlay = new GrayOverlay(grayReleases, subscriber);
            startedWithNew = value().equals(NEW);
        }

        void stop(boolean clean) {
            alive = false;
            if (connected) {
                deliveries.unregister(subscriber, clean);
            }
            connected = false;
            fleet.remove(this);
        }

        /** Returns the value that the server delivers to it. */
        String value() {
            if (valueZxid != tree.zxid()) {
                valueZxid = tree.zxid();
                KeyChange gray = overlay.values(tree).get(KEY.key());
                value = gray == null ? published() : new String(gray.value(), StandardCharsets.UTF_8);
            }
            return value;
        }

        /** A disconnected process keeps running with the value that it has. */
        private void run() {
            if (connected) {
                boolean isNew = value().equals(NEW) && !published().equals(NEW);
                if (isNew && newSinceMs < 0) {
                    exposed.add(subscriber.instance());
                    onExposure.accept(subscriber);
                }
                newSinceMs = !isNew ? -1 : newSinceMs < 0 ? nowMs : newSinceMs;
            }
            if (loader) {
                return;
            }
            Reaction reaction = newSinceMs < 0 ? Reaction.APPLIES : reactions.apply(subscriber);
            boolean ofRestart = reaction == Reaction.NEEDS_RESTART || reaction == Reaction.UNCONFIRMED;
            if (ofRestart
                    ? startedWithNew
                    : reaction != Reaction.OVERRIDES
                            && reaction != Reaction.UNREADY
                            && nowMs - newSinceMs < failAfterMs) {
                reaction = Reaction.APPLIES;
            }
            if (reaction == Reaction.CRASHES || reaction == Reaction.EXITS) {
                failure.accept(this, reaction == Reaction.EXITS);
                restarter.accept(subscriber);
            } else if (connected && reaction != Reaction.HANGS) {
                acknowledge(reaction);
            }
        }

        private void acknowledge(Reaction reaction) {
            List<Object> next = List.of(tree.zxid(), reaction);
            if (next.equals(acknowledged)) {
                return;
            }
            acknowledged = next;
            List<DeliveryRemark> remarks = switch (reaction) {
                case REJECTS -> remark(DeliveryRemark.Kind.REFUSED, "invalid");
                case UNHEALTHY -> remark(DeliveryRemark.Kind.REFUSED, HealthReport.UNHEALTHY + "errors");
                case NEEDS_RESTART -> remark(DeliveryRemark.Kind.RESTART, "needs a restart");
                case UNCONFIRMED -> remark(DeliveryRemark.Kind.UNCONFIRMED, "a pool");
                case UNREAD -> remark(DeliveryRemark.Kind.UNREAD, "no code has read it");
                case UNREADY -> remark(DeliveryRemark.Kind.UNCONFIRMED, HealthReport.NOT_READY + "it rejects traffic");
                case OVERRIDES -> remark(DeliveryRemark.Kind.OVERRIDDEN, "a variable");
                default -> List.of();
            };
            deliveries.acknowledge(subscriber, tree.zxid(), 0, remarks);
        }

        private List<DeliveryRemark> remark(DeliveryRemark.Kind kind, String reason) {
            int version = DeliveryRemark.grayVersion(rollout == null ? 0 : rollout.gray());
            return List.of(new DeliveryRemark(KEY.key(), version, kind, reason));
        }
    }

    final List<Instance> fleet = new ArrayList<>();

    /** The names of the instances that have received the new value from the rollout. */
    final Set<String> exposed = new HashSet<>();

    Function<ConfigSubscriber, Reaction> reactions = subscriber -> Reaction.APPLIES;

    /** Called after an instance has failed because of the value. */
    Consumer<ConfigSubscriber> restarter = subscriber -> {};

    /** Ends an instance that the value has harmed, cleanly or not. */
    BiConsumer<Instance, Boolean> failure = Instance::stop;

    Consumer<ConfigSubscriber> onExposure = subscriber -> {};

    /** How long an instance has the value before it is harmed. */
    long failAfterMs = 3_000;

    long holdMs = HOLD_MS;
    List<String> excluded = List.of();
    boolean allowUnverified;

    /** Runs before the instances in each tick. */
    Runnable onTick = () -> {};

    long nowMs;
    boolean clockTrusted = true;

    /** Whether the other servers respond when the leader requests their subscribers. */
    boolean gossipSynced = true;

    private final Preparer preparer =
            new Preparer(List.of(new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(100)));
    private final GrayReleaseStore grayReleases = new GrayReleaseStore();
    private DataTree tree = DataTree.empty();
    private DeliveryTable deliveries = new DeliveryTable(this::wallMs);
    private RolloutEvaluator leader = new RolloutEvaluator(deliveries, GRACE_MS);
    private long faultMs = -GRACE_MS;
    private long clients;
    private String published = "";
    private @Nullable Rollout rollout;

    SimulatedRollout(int instances) {
        publish(OLD);
        for (int i = 0; i < instances; i++) {
            add("app", "i" + i);
        }
    }

    Instance add(String application, String name) {
        return add(application, name, 0);
    }

    Instance add(String application, String name, int feed) {
        return add(application, name, feed, Map.of());
    }

    Instance add(String application, String name, int feed, Map<String, String> labels) {
        Instance instance = new Instance(application, name, feed, labels);
        fleet.add(instance);
        return instance;
    }

    /** Applies a write as the leader would, and returns false if it is rejected. */
    boolean commit(ConfigWrite write) {
        Provenance by = Provenance.of(NOTE, RequestAttribution.SERVER);
        try {
            List<Request> earlier = write.prerequisites(configTree(), by);
            DataTree base =
                    earlier.isEmpty() ? tree : apply(new Request.Multi(earlier)).tree();
            return commit(new WritePlan(earlier)
                    .withRequests(write.plan(new ConfigTree(base), by).requests()));
        } catch (ConfigWriteException rejected) {
            return false;
        }
    }

    boolean commit(WritePlan plan) {
        return commit(new Request.Multi(plan.requests()));
    }

    private DataTree.Applied apply(Request request) {
        Submission submission = new Submission(0, 0, Caller.SERVER, NOTE, request);
        return preparer.prepare(tree, tree.zxid() + 1, 0, 0, START_MS + nowMs, submission)
                .applied();
    }

    private boolean commit(Request request) {
        DataTree.Applied applied = apply(request);
        tree = applied.tree();
        published = new String(configTree().get(KEY).value(), StandardCharsets.UTF_8);
        RolloutStore store = new RolloutStore(tree, "shop");
        rollout = store.get(store.newest());
        return applied.result().error() == ErrorCode.OK;
    }

    void requireRollouts() {
        commit(new NamespaceSettingsWrite(
                "shop", NamespaceSettings.DEFAULT, null, null, any -> new RolloutSettings(null, true, false), -1, ""));
    }

    /** Starts a process of the application in each period, and passes it to {@code end} after its lifetime. */
    void repeat(String application, long periodMs, long lifeMs, Consumer<Instance> end) {
        Runnable others = onTick;
        Map<Long, Instance> byEndMs = new HashMap<>();
        onTick = () -> {
            others.run();
            Instance due = byEndMs.remove(nowMs);
            if (due != null && due.alive) {
                end.accept(due);
            }
            if (nowMs % periodMs == 0) {
                byEndMs.put(nowMs + lifeMs, add(application, application + "-" + clients, HttpSubscribers.FEED));
            }
        };
    }

    ConfigTree configTree() {
        return new ConfigTree(tree);
    }

    void publish(String value) {
        commit(new KeyWrite(KEY, value.getBytes(StandardCharsets.UTF_8), WriteCondition.NONE));
    }

    String published() {
        return published;
    }

    SimulatedRollout start(String steps) {
        return start(steps, false, null);
    }

    SimulatedRollout start(String steps, boolean pauseOnHarm, @Nullable Duration delay) {
        KeyWrite edit = new KeyWrite(KEY, NEW.getBytes(StandardCharsets.UTF_8), WriteCondition.NONE);
        if (!commit(new RolloutWrite.Create("shop", List.of(edit), plan(steps, pauseOnHarm, delay), wallMs()))) {
            throw new AssertionError("the rollout was rejected");
        }
        return this;
    }

    long wallMs() {
        return START_MS + nowMs;
    }

    RolloutPlan plan(String steps, boolean pauseOnHarm, @Nullable Duration delay) {
        return RolloutPlan.decode(new JsonObject()
                .put("steps", new JsonArray(steps.isEmpty() ? List.of() : List.of(steps.split(","))))
                .put("holdMs", holdMs)
                .put("onHarm", pauseOnHarm ? "pause" : "rollback")
                .put("allowUnverified", allowUnverified)
                .put("exclude", new JsonArray(excluded))
                .put(
                        "at",
                        delay == null
                                ? null
                                : Instant.ofEpochMilli(START_MS + nowMs)
                                        .plus(delay)
                                        .toString()));
    }

    boolean act(UserAction action) {
        return commit(new RolloutWrite.Control("shop", rollout().number(), action, -1, START_MS + nowMs));
    }

    Rollout rollout() {
        return Objects.requireNonNull(rollout);
    }

    List<Instance> canaries() {
        return fleet.stream().filter(instance -> instance.value().equals(NEW)).toList();
    }

    /** Replaces the leader. The instances that lose their server stay disconnected until {@link #reconnect}. */
    void failLeader(Predicate<Instance> disconnects) {
        loseFollower(disconnects);
        leader = new RolloutEvaluator(deliveries, GRACE_MS);
    }

    /** Like {@link #failLeader}, but the delivery status is lost too. */
    void restartCluster() {
        deliveries = new DeliveryTable(this::wallMs);
        failLeader(instance -> true);
    }

    void loseFollower(Predicate<Instance> disconnects) {
        for (Instance instance : fleet) {
            if (instance.connected && disconnects.test(instance)) {
                instance.connected = false;
                deliveries.unregister(instance.subscriber, false);
            }
        }
        faultMs = nowMs + 1;
    }

    /** Restarts the cluster from a backup of the current tree. */
    void restoreBackup() {
        tree = RestoreMarker.of(tree);
        commit(Objects.requireNonNull(RestoreMarker.firstRequest(tree)));
        grayReleases.of(DataTree.empty(), "shop"); // Empties its cache, as a restart does.
        restartCluster();
        fleet.forEach(this::reconnect);
    }

    void reconnect(Instance instance) {
        if (!instance.connected && instance.alive) {
            instance.connected = true;
            instance.acknowledged = null;
            deliveries.joined(instance.subscriber, 0);
        }
    }

    /** Advances the time by one tick, and returns the leader's decisions without committing them. */
    List<RolloutWrite.Commit> propose() {
        nowMs += TICK_MS;
        onTick.run();
        for (Instance instance : List.copyOf(fleet)) {
            if (instance.alive) {
                instance.run();
            }
        }
        return leader
                .evaluate(
                        new RolloutEvaluator.Round(tree, true, nowMs, faultMs, START_MS + nowMs, clockTrusted),
                        gossipSynced ? tree.zxid() : 0)
                .stream()
                .map(RolloutEvaluator.Proposal::commit)
                .toList();
    }

    void run(long ms) {
        for (long end = nowMs + ms; nowMs < end; ) {
            propose().forEach(this::commit);
        }
    }

    /** Fails unless the condition becomes true within a simulated hour. */
    Rollout runUntil(Predicate<Rollout> condition) {
        for (long end = nowMs + 3_600_000; !condition.test(rollout()); run(TICK_MS)) {
            if (nowMs > end) {
                throw new AssertionError("the rollout is stuck: " + rollout().events());
            }
        }
        return rollout();
    }

    Rollout runToHold(int step) {
        return runUntil(rollout -> rollout.isHolding() && rollout.step() == step);
    }

    /** Runs until the rollout pauses or ends, and returns the event that caused it. */
    RolloutEvent runToOutcome() {
        return runUntil(rollout -> !rollout.state().isActive() || rollout.state() == RolloutState.PAUSED)
                .latest();
    }
}
