package io.latchkey.testing.model;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.StaleCause;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.OpCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeoutException;

/**
 * A {@link ConfigView} that stays open during several changes to values and to its role. No rollout advances while it is
 * open, because its reports reach the rollout driver at moments that no seed reproduces.
 */
final class JavaSubscriber {
    static final List<Operation> ALL = List.of(new Operation("Java view", 8, JavaSubscriber::subscribe));

    private static final int CHANGES = 8;
    private static final List<List<Operation>> WRITES =
            List.of(KeyOperations.ALL, JavaWriteOperations.ALL, RawWriteOperations.ALL, GrayOperations.ALL);

    private final Run run;
    private final Actor actor;
    private final Namespace namespace;
    private final Map<String, String> labels;
    private final ConfigView view;
    private Observation expected = new Observation(ConfigView.State.LOADING, Optional.empty(), Map.of());

    private record Observation(ConfigView.State state, Optional<StaleCause.Kind> cause, Map<String, String> values) {}

    private JavaSubscriber(Attempt attempt, Map<String, String> labels, ConfigView view) {
        this.run = attempt.run;
        this.actor = attempt.actor;
        this.namespace = attempt.namespace;
        this.labels = labels;
        this.view = view;
    }

    private static void subscribe(Run run, Random random) {
        Attempt attempt = run.attempt(random);
        if (attempt.mustFail()) {
            return; // The writes check that a revoked credential cannot connect.
        }
        Map<String, String> labels = Run.pick(random, Audience.BY_LABELS).labels;
        ClientOptions.Builder options = JavaWriteOperations.options(attempt)
                .application(Instance.APPLICATION)
                .owner("view-" + run.nextId());
        labels.forEach(options::label);
        run.trace.add(
                "    " + attempt.actor.userName() + " opens a view of " + attempt.namespace.name + " with " + labels);
        try (ConfigClient client = ConfigClient.connect(options.build());
                ConfigView view = client.view(attempt.namespace.name)) {
            JavaSubscriber subscriber = new JavaSubscriber(attempt, labels, view);
            subscriber.verify();
            for (int i = 0; i < CHANGES; i++) {
                if (attempt.actor != Actor.ANN && random.nextInt(4) == 0) {
                    AccessOperations.changeRole(run, random, attempt.actor);
                } else {
                    run.apply(new Run.Step(nextWrite(run, random), random.nextLong()));
                }
                subscriber.verify();
            }
        }
        run.covered.add(OpCode.FOLLOW.name());
    }

    /** Deleting or purging a namespace can advance the clock. */
    private static Operation nextWrite(Run run, Random random) {
        boolean noRollouts = run.namespaces.stream().allMatch(each -> each.rollouts.isEmpty());
        return Run.pick(
                random, noRollouts && random.nextInt(4) == 0 ? NamespaceOperations.ALL : Run.pick(random, WRITES));
    }

    private void verify() {
        String held = expected.values().toString();
        expected = predict();
        try {
            Waiting.until("the view matches the model", () -> observe().equals(expected));
        } catch (TimeoutException timedOut) {
            (expected.cause().isPresent() ? Invariant.LAST_VALUES_KEPT : Invariant.OUTCOMES)
                    .checkEquals(expected, observe(), "the view");
        }
        run.disclosures.check(actor, held, expected.values() + " " + view.staleCause());
    }

    private Observation predict() {
        Account account = run.accounts.get(actor);
        if (!account.canReadAny(namespace)
                || !expected.values().keySet().stream().allMatch(key -> account.canRead(namespace, key))) {
            return new Observation(
                    expected.state() == ConfigView.State.LOADING ? ConfigView.State.LOADING : ConfigView.State.STALE,
                    Optional.of(StaleCause.Kind.DENIED),
                    expected.values());
        }
        Map<String, String> values = namespace.deliveredTo(labels);
        values.keySet().removeIf(key -> !account.canRead(namespace, key));
        return new Observation(ConfigView.State.LIVE, Optional.empty(), values);
    }

    private Observation observe() {
        ConfigView.State state = view.state();
        return new Observation(
                state,
                view.staleCause().map(StaleCause::kind),
                state == ConfigView.State.LOADING ? Map.of() : view.snapshot());
    }
}
