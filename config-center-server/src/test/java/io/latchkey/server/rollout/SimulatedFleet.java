package io.latchkey.server.rollout;

import static io.latchkey.server.rollout.SimulatedRollout.TICK_MS;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.rollout.SimulatedRollout.Instance;
import io.latchkey.server.rollout.SimulatedRollout.Reaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** One rollout in a random fleet. The seed determines the applications, the value's effect and all other events. */
final class SimulatedFleet {
    /** The replacements that the guide states. */
    private static final int REPLACEMENTS = 2;

    private static final long DURATION_MS_MAX = 3_600_000;

    /** How long a rollout must stay paused, with nothing left to happen, before that is its outcome. */
    private static final long IDLE_MS = 90_000;

    private static final List<String> PLANS = List.of("1,25%,all", "1,all", "10%,50%,all", "3,all", "25%,all", "all");
    private static final List<Reaction> HARMS = List.of(
            Reaction.REJECTS, Reaction.CRASHES, Reaction.EXITS, Reaction.EXITS, Reaction.HANGS, Reaction.UNHEALTHY);

    enum Conditions {
        STABLE,
        SERVER_FAILURES,
        /** One rolling deployment of one application, which starts during the rollout. */
        DEPLOYMENT,
        /** Any mix of deployments, autoscaling, short jobs, unrelated crashes and server failures. */
        NOISY
    }

    /** @param violation the broken safety or liveness property, or null */
    record Result(
            Conditions conditions,
            boolean harmful,
            RolloutState outcome,
            boolean paused,
            boolean unrelatedCrash,
            @Nullable String violation) {}

    private record Event(long atMs, long order, Runnable action) {}

    private final Random random;
    private final SimulatedRollout shop = new SimulatedRollout(0);
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::order));
    private final Map<String, Application> applications = new HashMap<>();
    private final List<Application> services = new ArrayList<>();
    private final Set<String> victims = new HashSet<>();
    private final Set<Long> parents = new HashSet<>();
    private final Conditions conditions;
    private final String plan;
    private final Reaction reaction;

    /** Whether the first failure stops every instance of that application permanently, even those without the value. */
    private final boolean killsApplication;

    private long order;
    private boolean paused;
    private boolean unrelatedCrash;
    private @Nullable String violation;

    private final class Application {
        private final String name;
        private final boolean observable;
        private final boolean keepsNames = random.nextBoolean();

        /** The processes that share each instance name with a parent, which the value never harms; or 0. */
        private final int workers = oneIn(5) ? 1 + random.nextInt(3) : 0;

        /** Whether a supervisor restarts a process that the value caused to exit. */
        private final boolean supervised = !oneIn(3);

        /** Whether an instance first loads its values with another client, as Spring Boot does. */
        private final boolean loads = workers == 0 && oneIn(3);

        private final long startupMs = between(0, 45_000);
        private final Map<String, List<Instance>> running = new LinkedHashMap<>();
        private final Set<String> exposed = new HashSet<>();
        private final Map<Integer, Integer> exposedInStep = new HashMap<>();
        private int sizeMax;
        private int started;
        private boolean killed;

        Application(String name, boolean observable) {
            this.name = name;
            this.observable = observable;
            applications.put(name, this);
        }

        String newName() {
            return name + "-" + ++started;
        }

        void start(String instance) {
            if (!loads || !observable || shop.nowMs == 0) {
                subscribe(instance);
                return;
            }
            Instance loader = shop.add(name, instance);
            loader.loader = true;
            after(between(0, TICK_MS), () -> {
                loader.stop(true);
                after(between(0, 10_000), () -> subscribe(instance));
            });
        }

        private void subscribe(String instance) {
            if (killed) {
                return;
            }
            int feed = !observable ? ConfigSubscriber.POLLING : workers > 0 ? HttpSubscribers.FEED : 0;
            List<Instance> processes = running.computeIfAbsent(instance, any -> new ArrayList<>());
            for (int i = 0; i <= workers; i++) {
                Instance process = shop.add(name, instance, feed);
                processes.add(process);
                if (i == 0 && workers > 0) {
                    parents.add(process.subscriber.client());
                }
            }
            sizeMax = Math.max(sizeMax, running.size());
        }

        void stop(String instance, boolean clean) {
            List<Instance> processes = running.remove(instance);
            if (processes != null) {
                processes.forEach(process -> end(process, clean));
            }
        }

        void restart(ConfigSubscriber failed) {
            String instance = failed.instance();
            if (killsApplication) {
                killed = true;
                List.copyOf(running.keySet()).forEach(each -> stop(each, reaction == Reaction.EXITS));
                if (conditions != Conditions.STABLE && oneIn(2)) {
                    after(0, SimulatedFleet.this::failServer);
                }
            } else if (workers > 0) {
                after(between(0, 4_000), () -> {
                    if (supervised && running.containsKey(instance)) {
                        running.get(instance).add(shop.add(name, instance, failed.feed()));
                    }
                });
            } else if (running.remove(instance) != null && supervised) {
                after(startupMs, () -> start(keepsNames ? instance : newName()));
            }
        }

        String any() {
            return running.isEmpty() ? "" : pick(List.copyOf(running.keySet()));
        }

        /** Replaces the instances in batches, each of which either starts first or stops first. */
        void deploy() {
            List<String> old = new ArrayList<>(running.keySet());
            Collections.shuffle(old, random);
            int batch = Math.max(oneIn(2) ? 1 : old.size() / 4, old.size() / 8 + 1);
            boolean surge = !keepsNames && random.nextBoolean();
            long waveMs = startupMs + (loads ? 16_000 : 0) + between(TICK_MS, 15_000);
            for (int i = 0; i < old.size(); i++) {
                String instance = old.get(i);
                long beginMs = i / batch * waveMs;
                after(beginMs + startupMs, () -> start(keepsNames ? instance : newName()));
                after(surge ? beginMs + waveMs : Math.max(0, beginMs - 1), () -> stop(instance, true));
            }
        }
    }

    SimulatedFleet(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        conditions = pick(List.of(
                Conditions.STABLE,
                Conditions.SERVER_FAILURES,
                Conditions.DEPLOYMENT,
                Conditions.NOISY,
                Conditions.NOISY));
        plan = pick(PLANS);
        shop.holdMs = between(5, 20) * TICK_MS;
        reaction = oneIn(3) ? Reaction.APPLIES : pick(HARMS);
        shop.failAfterMs = oneIn(3) ? 0 : oneIn(3) ? shop.holdMs : between(0, shop.holdMs);

        int size = 1 + random.nextInt(oneIn(100) ? 500 : oneIn(10) ? 60 : 12);
        int count = Math.min(size, 1 + random.nextInt(4));
        for (int i = 0; i < count; i++) {
            Application application = new Application("app" + i, i == 0 || !oneIn(8));
            int share = i == count - 1 ? size : 1 + random.nextInt(size - (count - 1 - i));
            size -= share;
            for (int j = 0; j < share; j++) {
                application.start(application.newName());
            }
            services.add(application);
        }
        List<Application> observable =
                services.stream().filter(each -> each.observable).toList();
        (oneIn(3) ? observable : List.of(pick(observable))).forEach(each -> victims.add(each.name));

        shop.reactions =
                subscriber -> victims.contains(subscriber.application()) && !parents.contains(subscriber.client())
                        ? reaction
                        : Reaction.APPLIES;
        shop.failure = this::end;
        shop.restarter =
                subscriber -> applications.get(subscriber.application()).restart(subscriber);
        shop.onExposure = this::checkExposure;
        scheduleDisturbances();
        shop.allowUnverified = random.nextBoolean();
        killsApplication = (reaction == Reaction.CRASHES || reaction == Reaction.EXITS) && oneIn(4);
    }

    private boolean oneIn(int odds) {
        return random.nextInt(odds) == 0;
    }

    private long between(long min, long max) {
        return min + random.nextLong(max - min + 1);
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    private void after(long delayMs, Runnable action) {
        events.add(new Event(shop.nowMs + delayMs, order++, action));
    }

    /** The server notices a crash late, and up to 25 seconds late if the host has failed. */
    private void end(Instance process, boolean clean) {
        if (!process.alive) {
            return;
        } else if (clean) {
            process.stop(true);
        } else {
            process.alive = false;
            after(between(0, oneIn(4) ? 25_000 : 3_000), () -> process.stop(false));
        }
    }

    private void scheduleDisturbances() {
        long spanMs = plan.split(",").length * (shop.holdMs + 4 * TICK_MS);
        if (conditions == Conditions.DEPLOYMENT) {
            after(between(2 * TICK_MS, spanMs), pick(services)::deploy);
        }
        int count =
                conditions == Conditions.NOISY || conditions == Conditions.SERVER_FAILURES ? 1 + random.nextInt(4) : 0;
        for (int i = 0; i < count; i++) {
            Application application = pick(services);
            List<Runnable> disturbances = List.of(
                    this::failServer,
                    application::deploy,
                    () -> scaleOut(application),
                    () -> scaleIn(application),
                    this::runJobs,
                    () -> crash(application));
            after(between(TICK_MS, spanMs), conditions == Conditions.NOISY ? pick(disturbances) : this::failServer);
        }
    }

    private void failServer() {
        switch (random.nextInt(3)) {
            case 0 -> shop.failLeader(process -> oneIn(3));
            case 1 -> shop.loseFollower(process -> oneIn(3));
            default -> shop.restartCluster();
        }
        for (Instance process : shop.fleet) {
            if (!process.connected) {
                after(between(0, 8_000), () -> shop.reconnect(process));
            }
        }
    }

    private void scaleOut(Application application) {
        for (int i = random.nextInt(1 + application.running.size() / 2); i >= 0; i--) {
            after(between(0, 20_000), () -> application.start(application.newName()));
        }
    }

    private void scaleIn(Application application) {
        for (int i = random.nextInt(1 + application.running.size() / 4);
                i >= 0 && application.running.size() > 1;
                i--) {
            application.stop(application.any(), true);
        }
    }

    private void runJobs() {
        Application jobs = applications.containsKey("jobs") ? applications.get("jobs") : new Application("jobs", true);
        for (int i = random.nextInt(6); i >= 0; i--) {
            String instance = jobs.newName();
            long startMs = between(0, 90_000);
            after(startMs, () -> jobs.start(instance));
            after(startMs + between(1, 20_000), () -> jobs.stop(instance, true));
        }
    }

    private void crash(Application application) {
        String instance = application.any();
        if (!instance.isEmpty()) {
            unrelatedCrash = true;
            application.stop(instance, false);
            after(
                    application.startupMs,
                    () -> application.start(application.keepsNames ? instance : application.newName()));
        }
    }

    private void checkExposure(ConfigSubscriber subscriber) {
        Application application = applications.get(subscriber.application());
        int number = shop.rollout().step();
        RolloutStep step = shop.rollout().spec().plan().steps().get(number - 1);
        if (!step.equals(RolloutStep.ALL) && application.exposed.add(subscriber.instance())) {
            int exposed = application.exposedInStep.merge(number, 1, Integer::sum);
            // The server may still list instances that have crashed.
            int bound = step.target(Math.max(application.sizeMax, application.started)) + REPLACEMENTS;
            if (exposed > bound) {
                violation = "step " + step + " exposed " + exposed + " instances of " + application.name;
            }
        }
    }

    Result run() {
        shop.start(plan);
        long activeMs = 0;
        while (shop.rollout().state().isActive() && shop.nowMs < DURATION_MS_MAX && shop.nowMs - activeMs < IDLE_MS) {
            while (!events.isEmpty() && events.peek().atMs() <= shop.nowMs) {
                events.remove().action().run();
            }
            int eventCount = shop.rollout().eventCount();
            shop.run(TICK_MS);
            boolean running = shop.rollout().state() == RolloutState.RUNNING;
            paused |= shop.rollout().state() == RolloutState.PAUSED;
            boolean noisy = reaction == Reaction.APPLIES && !events.isEmpty();
            activeMs = running || noisy || eventCount != shop.rollout().eventCount() ? shop.nowMs : activeMs;
        }
        return new Result(
                conditions, reaction != Reaction.APPLIES, shop.rollout().state(), paused, unrelatedCrash, violation());
    }

    private @Nullable String violation() {
        Rollout rollout = shop.rollout();
        boolean completed = rollout.state() == RolloutState.COMPLETED;
        if (violation != null) {
            return "safety: " + violation;
        } else if (reaction != Reaction.APPLIES && (completed || rollout.step() > 1)) {
            return "safety: a harmful value " + (completed ? "was published" : "passed its first step");
        } else if (rollout.isUnverified()) {
            return "safety: the rollout is unverified, although an application was running";
        } else if (rollout.state() == RolloutState.RUNNING) {
            return "liveness: the rollout neither ends nor pauses";
        } else if (reaction == Reaction.APPLIES && conditions != Conditions.NOISY && !completed) {
            return "liveness: a harmless value did not complete";
        }
        return null;
    }

    /** Describes the scenario and what the rollout did. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("%s, steps %s, hold %d ms, %s after %d ms in %s"
                .formatted(conditions, plan, shop.holdMs, reaction, shop.failAfterMs, victims));
        services.forEach(each -> text.append(
                "%n  %s: up to %d instances, %d workers, observable %b, keeps names %b, supervised %b, startup %d ms"
                        .formatted(
                                each.name,
                                each.sizeMax,
                                each.workers,
                                each.observable,
                                each.keepsNames,
                                each.supervised,
                                each.startupMs)));
        List<RolloutEvent> history = shop.rollout().events();
        history.forEach(event -> text.append("%n  %4d s, step %d, %s"
                .formatted((event.timeMs() - history.get(0).timeMs()) / 1000, event.step(), event.describe())));
        return text.toString();
    }
}
