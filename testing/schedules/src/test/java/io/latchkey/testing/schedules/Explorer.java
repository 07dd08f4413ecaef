package io.latchkey.testing.schedules;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jetbrains.lincheck.datastructures.verifier.EpsilonVerifier;
import org.jspecify.annotations.Nullable;

/**
 * Runs scenarios under Lincheck's model checker, each as a single operation that starts its own threads. {@code
 * Lincheck.runConcurrentTest} would be shorter, but it reports a hang after 30 seconds of real time, which class
 * instrumentation can exceed on a loaded machine.
 */
public final class Explorer {
    private static final Duration REAL_TIME_LIMIT = Duration.ofMinutes(10);

    /** Collections and statistics never block. Without switch points inside them, more schedules test the handoffs. */
    private static final Pattern ATOMIC_CLASSES =
            Pattern.compile("java\\.util\\.[A-Z].*|.*\\.(EngineStatus|Proposal|JournalRecord|Violations)\\b.*");

    /** Lincheck creates one instance per schedule, so the scenario cannot be a constructor argument. */
    private static Scenario scenario;

    private static int explored;

    private final Pipeline pipeline;
    private @Nullable Throwable failure;

    public Explorer() throws IOException {
        pipeline = new Pipeline(scenario.features);
        explored++;
    }

    /** Lincheck treats an exception of an operation as a regular result, so it is rethrown during validation. */
    @Operation
    public void run() {
        try {
            pipeline.run(() -> scenario.otherThread.accept(pipeline), scenario.writes);
        } catch (Throwable e) {
            failure = e;
        }
    }

    @Validate
    public void validate() throws Throwable {
        if (failure != null) {
            throw failure;
        }
        String violation = pipeline.firstViolation();
        if (violation != null) {
            throw new AssertionError(violation);
        }
    }

    /** Takes the number of schedules per scenario, then the scenarios. Prints the interleaving of the first failure. */
    public static void main(String[] args) {
        for (String name : Arrays.asList(args).subList(1, args.length)) {
            scenario = Scenario.valueOf(name);
            explored = 0;
            try {
                options(Integer.parseInt(args[0])).check(Explorer.class);
                System.out.println(scenario + " passed " + explored + " schedules");
            } catch (LincheckAssertionError e) {
                System.out.println(scenario + " failed within " + explored + " schedules: " + e.getMessage());
                System.exit(1); // The threads of a hung schedule would keep the JVM alive.
            }
        }
    }

    private static ModelCheckingOptions options(int schedules) {
        return new ModelCheckingOptions()
                .iterations(1)
                .invocationsPerIteration(schedules)
                .actorsBefore(0)
                .threads(1)
                .actorsPerThread(1)
                .actorsAfter(0)
                .minimizeFailedScenario(false)
                .verifier(EpsilonVerifier.class)
                .addGuarantee(forClasses(name -> ATOMIC_CLASSES.matcher(name).matches())
                        .allMethods()
                        .ignore())
                .analyzeStdLib$lincheck(false)
                .invocationTimeout$lincheck(REAL_TIME_LIMIT.toMillis());
    }
}
