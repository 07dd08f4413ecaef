package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.testing.SourceEdit;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The model test detects mistakes that are planted in different paths of the server, one at a time. */
class PlantedMistakesTest {
    private static final Path SERVER = Path.of("../../config-center-server/src/main/java/io/latchkey/server");
    private static final Path NACOS =
            Path.of("../../integrations/config-center-adapters/src/main/java/io/latchkey/compat/nacos");
    private static final int SEEDS_MAX = 100;

    record Mistake(String name, SourceEdit edit) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Mistake mistake(String name, String file, String correct, String wrong) {
        return new Mistake(name, new SourceEdit(SERVER.resolve(file + ".java"), correct, wrong));
    }

    static List<Mistake> mistakes() {
        return List.of(
                mistake(
                        "a follower decides on a write without a sync",
                        "http/support/Endpoint",
                        "writes() && permission.verb() != Action.READ",
                        "false"),
                mistake(
                        "widening a gray release is not checked",
                        "delivery/GrayRecords",
                        "!now.isWithin(was) ? Step.WIDENED",
                        "!now.isWithin(was) ? Step.CONTINUED"),
                mistake(
                        "a replaced draft reuses its version",
                        "config/draft/DraftVersions",
                        "table(tree).getInteger(bucket(key), 0)",
                        "0"),
                mistake(
                        "part of a review request is published",
                        "config/draft/DraftWrite",
                        "!omitted.isEmpty()",
                        "false"),
                mistake(
                        "approving one draft approves its request",
                        "config/draft/ReviewWrite",
                        "boolean whole =",
                        "boolean whole = true ||"),
                mistake(
                        "an override needs no permission",
                        "change/CheckedPlan",
                        "change.authority().require(Action.ADMINISTER,",
                        "io.latchkey.server.config.write.Authority.SERVER.require(Action.ADMINISTER,"),
                mistake(
                        "a rollout from drafts forgets its approvers",
                        "rollout/DraftRollout",
                        "DraftApprovals.of(config.tree(), drafts)",
                        "io.latchkey.server.config.Approval.NONE"),
                mistake(
                        "a schedule is published as the server",
                        "rollout/Rollout",
                        "spec.provenance().actor()",
                        "RequestAttribution.SERVER"),
                mistake(
                        "a pause is an ordinary write",
                        "rollout/RolloutRecords",
                        "? Step.RESTRICTED",
                        "? Step.CONTINUED"),
                mistake(
                        "the znode endpoints do not validate",
                        "http/admin/TreeRoutes",
                        "ConfigWriteService.requestedLevel(request)",
                        "CheckLevel.WARN"),
                mistake(
                        "the client port does not validate",
                        "config/validation/ClientWriteValidator",
                        "settings.check(key.key()) == CheckLevel.EVERYWHERE",
                        "settings.check() == null"),
                mistake(
                        "the webhook hides the override of a rollback",
                        "webhook/EventExtractor",
                        "release.approval().bypassesReview()",
                        "release.kind() == Release.ReleaseType.OVERRIDE"),
                mistake(
                        "a deletion leaves the schedules to the leader's next round",
                        "config/namespace/NamespaceMetadataWrite",
                        "return NamespaceReset.DELETED;",
                        "return null;"),
                mistake(
                        "the znode endpoints do not report ended rollouts",
                        "http/admin/TreeRoutes",
                        "namespacesAt(before, path))",
                        "List.of())"),
                mistake(
                        "a rollout continues after a backup is restored",
                        "rollout/RolloutEvaluator",
                        "store.isRestored(rollout.number())",
                        "false"),
                mistake(
                        "znode writes bypass a required rollout",
                        "config/namespace/NamespacePolicyRule",
                        "required.rollout() != null ? rejectWithoutRollout(path, required.rollout()) : null",
                        "null"),
                mistake(
                        "a less careful plan is accepted",
                        "rollout/RequiredPlan",
                        "!hasEveryStep(plan.steps())",
                        "false"),
                mistake("a retry repeats an override", "rollout/RetainedValues", "given.isOverridden() || ", ""),
                mistake(
                        "the schedules of a key start in any order",
                        "rollout/RolloutWrite",
                        "!new KeySchedules(store, before).mayStart()",
                        "false"),
                mistake(
                        "a purge leaves the releases",
                        "config/history/NamespacePurge",
                        "node != null &&",
                        "node != null && !root.equals(ReservedPath.RELEASES) &&"),
                new Mistake(
                        "a Nacos write is attributed to the server",
                        new SourceEdit(
                                NACOS.resolve("NacosConfigService.java"),
                                "caller.caller()",
                                "io.latchkey.zab.tree.Caller.SERVER")));
    }

    /** A refactoring that outdates a mistake fails in CI, which does not run the search. */
    @ParameterizedTest
    @MethodSource("mistakes")
    void planted_bug_applies_to_the_current_source(Mistake mistake) {
        assertThat(mistake.edit().file())
                .content()
                .containsOnlyOnce(mistake.edit().correct());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("mistakes")
    void planted_bug_violates_a_model_invariant(Mistake mistake, @TempDir Path classes) throws Exception {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        mistake.edit().compile(classPath, classes);
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-cp",
                classes + File.pathSeparator + classPath,
                Explorer.class.getName(),
                Integer.toString(SEEDS_MAX)));
        Path output = classes.resolve("output");
        Process explorer = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            explorer.waitFor();
        } finally {
            explorer.destroyForcibly();
        }

        List<String> violations = Files.readAllLines(output).stream()
                .filter(line -> line.startsWith("seed "))
                .toList();
        System.out.println(mistake + ": " + violations);
        // An exception in a step would not show that an invariant detects the mistake.
        assertThat(violations).singleElement().asString().contains(" violates ").doesNotContain(Explorer.UNEXPECTED);
    }
}
