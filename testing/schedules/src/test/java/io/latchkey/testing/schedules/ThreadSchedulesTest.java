package io.latchkey.testing.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.testing.SourceEdit;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the {@link Explorer} in a separate JVM, because Lincheck instruments JDK classes and a planted bug replaces a
 * production class. The schedules are deterministic, so the load of the machine does not affect the results.
 */
@Tag("e2e")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class ThreadSchedulesTest {
    private static final int SCHEDULES = Integer.getInteger("schedules", 25);

    /** Lincheck accepts no seed, so the long test explores more of the same sequence of schedules. */
    private static final int LONG_SCHEDULES = Integer.getInteger("schedules", 1_000);

    /** The search for a planted bug stops at the first failure, which is normally much earlier. */
    private static final int SEARCH_LIMIT = 2_000;

    /** Lincheck does not intercept a join through a method reference, and would block. The lambda is equivalent. */
    private static final SourceEdit VISIBLE_JOIN =
            edit("dispatch/EngineThreads.java", "(thread::join)", "(() -> thread.join())");

    @TempDir
    Path directory;

    static SourceEdit edit(String file, String correct, String wrong) {
        return new SourceEdit(Path.of("../../zab-engine/src/main/java/io/latchkey/zab/runtime", file), correct, wrong);
    }

    @Test
    void no_schedule_loses_a_wake_up_or_a_write() throws Exception {
        assertAllScenariosPass(SCHEDULES);
    }

    @Test
    @Tag("long")
    void no_schedule_of_a_longer_search_loses_a_wake_up_or_a_write() throws Exception {
        assertAllScenariosPass(LONG_SCHEDULES);
    }

    private void assertAllScenariosPass(int schedules) throws Exception {
        List<Scenario> scenarios = List.of(Scenario.values());
        assertThat(explore(List.of(VISIBLE_JOIN), schedules, scenarios, 0))
                .contains(
                        scenarios.stream().map(scenario -> scenario + " passed").toList());
    }

    @ParameterizedTest
    @EnumSource
    void planted_race_applies_to_the_current_source(PlantedRace race) throws IOException {
        assertThat(SourceEdit.apply(List.of(race.edit))).isNotEmpty();
    }

    /** Shows in CI that the explorer still controls the threads. */
    @Test
    void lost_wake_up_of_the_engine_is_found() throws Exception {
        a_planted_race_is_found(PlantedRace.LOST_WAKE_UP_OF_ENGINE);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void a_planted_race_is_found(PlantedRace race) throws Exception {
        assertThat(explore(List.of(VISIBLE_JOIN, race.edit), SEARCH_LIMIT, List.of(race.scenario), 1))
                .contains(race.scenario + " failed", "The following interleaving leads to the error")
                .contains(race.symptom);
    }

    private String explore(List<SourceEdit> edits, int schedules, List<Scenario> scenarios, int exitCode)
            throws IOException, InterruptedException {
        String classPath = System.getProperty("java.class.path");
        for (SourceEdit edit : edits) {
            edit.compile(classPath, directory);
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=1", // Makes Lincheck park its waiting threads instead of spinning.
                "-cp",
                directory + File.pathSeparator + classPath,
                Explorer.class.getName(),
                String.valueOf(schedules)));
        scenarios.forEach(scenario -> command.add(scenario.name()));
        Path log = directory.resolve("output.txt");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int actual = process.waitFor();
            String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            output.lines().filter(line -> line.contains(" schedules")).forEach(System.out::println);
            assertThat(actual).as("exit code, with this output:%n%s", output).isEqualTo(exitCode);
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
