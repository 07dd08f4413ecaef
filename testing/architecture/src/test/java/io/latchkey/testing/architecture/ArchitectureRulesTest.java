package io.latchkey.testing.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.latchkey.client.testing.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import io.latchkey.zab.core.InvariantViolationError;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Zxid;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;

/** Dependency and coding rules for the engine, client, server and CLI. */
@AnalyzeClasses(
        packages = {
            "io.latchkey.protocol",
            "io.latchkey.zab",
            "io.latchkey.client",
            "io.latchkey.server",
            "io.latchkey.compat",
            "io.latchkey.migration",
            "io.latchkey.cli"
        },
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureRulesTest.NoPackedTests.class})
class ArchitectureRulesTest {
    private static final String CORE = "io.latchkey.zab.core";
    private static final String TREE = "io.latchkey.zab.tree";
    private static final String PROTOCOL = "io.latchkey.protocol";
    private static final String FORMAT = "io.latchkey.zab.codec";
    private static final String STORAGE = "io.latchkey.zab.storage";
    private static final String RUNTIME = "io.latchkey.zab.runtime..";
    private static final String RUNTIME_API = "io.latchkey.zab.runtime";
    private static final String COLLECTIONS = "kotlinx.collections.immutable..";
    private static final String ENGINE = "io.latchkey.zab..";
    private static final String CLIENT = "io.latchkey.client..";
    private static final String CLIENT_NETWORK = "io.latchkey.client.internal.net";
    private static final String SERVER = "io.latchkey.server..";
    private static final String CLIENT_PORT = "io.latchkey.server.zk";
    private static final String COMMANDS = "io.latchkey.cli..";
    private static final String MAIN = "io\\.latchkey\\.cli\\.Main(\\$.*)?";

    /** Excludes the test jars, which contain test code that other modules use. */
    static final class NoPackedTests implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("-tests.jar");
        }
    }

    private static final DescribedPredicate<JavaClass> LANGUAGE = resideInAnyPackage(
                    "java.lang",
                    "java.lang.invoke",
                    "java.lang.runtime",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    "org.jspecify.annotations")
            .as("the language and its collections");

    private static final DescribedPredicate<JavaClass> IN_SERVER = resideInAnyPackage(SERVER, "io.latchkey.compat..");

    // ---- all modules

    /**
     * The client's public packages are exempt: they create the implementations, which in turn implement their
     * interfaces.
     */
    @ArchTest
    static final ArchRule PACKAGES_ARE_ACYCLIC = slices().matching("io.latchkey.(**)")
            .should()
            .beFreeOfCycles()
            .ignoreDependency(
                    resideInAnyPackage("io.latchkey.client", "io.latchkey.client.session"),
                    resideInAPackage("io.latchkey.client.internal.."));

    /** The starter is not on the class path, because it needs Spring. */
    @ArchTest
    static void the_files_and_packages_of_the_starter_are_acyclic(JavaClasses ignored) throws IOException {
        SourceCycles cycles = new SourceCycles(ROOT.resolve("integrations/latchkey-spring-boot-starter/src/main/java"));
        assertThat(cycles.betweenFiles()).isEmpty();
        assertThat(cycles.betweenPackages()).isEmpty();
    }

    @ArchTest
    static final ArchRule NO_SYNCHRONIZED = methods().should().notHaveModifier(JavaModifier.SYNCHRONIZED);

    @ArchTest
    static final ArchRule NO_MUTABLE_STATICS =
            fields().that().areStatic().should().beFinal();

    @ArchTest
    static final ArchRule NO_SLEEP = noClasses().should().callMethod(Thread.class, "sleep", long.class);

    /** {@code Main} reads the environment and passes it on. The client has no {@code Main}, so its builder does. */
    @ArchTest
    static final ArchRule ONLY_MAIN_USES_SYSTEM_PROPERTIES_ENVIRONMENT_AND_EXIT = noClasses()
            .that()
            .haveNameNotMatching(MAIN + "|.*\\.ClientOptions\\$Builder")
            .should()
            .callMethodWhere(target(owner(type(System.class)))
                    .and(target(
                            nameMatching("getProperty|getProperties|setProperty|getenv|exit|load|loadLibrary|gc"))));

    /** The exempt classes stop a locked command or a gate check when its parent process exits. */
    @ArchTest
    static final ArchRule THREAD_CREATION_IS_CONFINED = noClasses()
            .that()
            .resideOutsideOfPackages(RUNTIME, CLIENT_NETWORK)
            .and()
            .haveNameNotMatching(
                    MAIN + "|.*\\.GateCheckOption|.*\\.locks\\.LockedProcessRunner(\\$Watchdog\\$WatchdogProgram)?")
            .should()
            .callConstructorWhere(target(owner(assignableTo(Thread.class))))
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(ThreadPoolExecutor.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Executors.class);

    @ArchTest
    static final ArchRule INVARIANT_VIOLATIONS_ARE_NOT_CAUGHT = noClasses()
            .that()
            .resideOutsideOfPackage(ENGINE)
            .should()
            .dependOnClassesThat()
            .areAssignableTo(InvariantViolationError.class);

    @ArchTest
    static final ArchRule NO_JAVA_SERIALIZATION =
            noClasses().should().dependOnClassesThat().areAssignableTo(ObjectInputStream.class);

    @ArchTest
    static final ArchRule CHRONICLE_IN_STORAGE_ONLY = noClasses()
            .that()
            .resideOutsideOfPackage(STORAGE)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("net.openhft..");

    @ArchTest
    static final ArchRule PERSISTENT_COLLECTIONS_IN_TREE_ONLY = noClasses()
            .that()
            .resideOutsideOfPackage(TREE)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(COLLECTIONS);

    // ---- the engine

    @ArchTest
    static final ArchRule CORE_IS_PURE = classes()
            .that()
            .resideInAPackage(CORE)
            .should()
            .onlyDependOnClassesThat(LANGUAGE.or(resideInAPackage(CORE)));

    @ArchTest
    static final ArchRule NO_HASH_ORDER_IN_CORE = noClasses()
            .that()
            .resideInAPackage(CORE)
            .should()
            .dependOnClassesThat(nameMatching("java\\.util\\.(HashMap|HashSet|IdentityHashMap|WeakHashMap)")
                    .forSubtype());

    @ArchTest
    static final ArchRule PROTOCOL_DEPENDS_ON_NO_OTHER_PACKAGE = noClasses()
            .that()
            .resideInAPackage(PROTOCOL)
            .should()
            .dependOnClassesThat(resideInAPackage("io.latchkey..").and(not(resideInAPackage(PROTOCOL))));

    @ArchTest
    static final ArchRule TREE_IS_PURE = classes()
            .that()
            .resideInAPackage(TREE)
            .should()
            .onlyDependOnClassesThat(LANGUAGE.or(resideInAnyPackage(TREE, PROTOCOL, COLLECTIONS))
                    .or(type(Zxid.class))
                    .or(type(ByteOrder.class)));

    @ArchTest
    static final ArchRule CODEC_USES_ONLY_MEMBERSHIP_TYPES_OF_CORE_AND_NO_STORAGE_OR_RUNTIME = noClasses()
            .that()
            .resideInAPackage(FORMAT)
            .should()
            .dependOnClassesThat(resideInAnyPackage(CORE, STORAGE, RUNTIME)
                    .and(not(type(QuorumConfig.class)))
                    .and(not(type(Member.class)))
                    .and(not(type(Member.MemberType.class))));

    @ArchTest
    static final ArchRule STORAGE_DOES_NOT_DEPEND_ON_TREE_OR_RUNTIME = noClasses()
            .that()
            .resideInAPackage(STORAGE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(TREE, RUNTIME);

    @ArchTest
    static final ArchRule ENGINE_DOES_NOT_DEPEND_ON_SERVER_CLIENT_OR_NETWORK_LIBRARIES = noClasses()
            .that()
            .resideInAPackage(ENGINE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vertx..", "io.netty..", "org.apache..", SERVER, CLIENT);

    @ArchTest
    static final ArchRule ENGINE_USES_EXECUTORS_ONLY_IN_RUNTIME = noClasses()
            .that()
            .resideInAnyPackage(CORE, TREE, FORMAT, STORAGE, "io.latchkey.zab.platform")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(Executor.class);

    @ArchTest
    static final ArchRule ENGINE_THREADS_ARE_NOT_INTERRUPTED = noClasses()
            .that()
            .resideInAPackage(RUNTIME)
            .and()
            .haveSimpleNameNotEndingWith("Threads")
            .should()
            .callMethod(Thread.class, "interrupt");

    /** The wall clock is injected, and is read only for znode timestamps. */
    @ArchTest
    static final ArchRule ENGINE_CLOCKS_ARE_INJECTED = noClasses()
            .that()
            .resideInAPackage(ENGINE)
            .and()
            .haveNameNotMatching(".*\\.(ReplicatedServer|EngineEnvironment\\$ThreadTicker)")
            .should()
            .callMethodWhere(target(owner(type(System.class))).and(target(nameMatching("currentTimeMillis|nanoTime"))))
            .orShould()
            .callMethodWhere(target(owner(resideInAPackage("java.time.."))).and(target(nameMatching("now"))));

    @ArchTest
    static final ArchRule LOWER_ENGINE_LAYERS_DO_NOT_DEPEND_ON_RUNTIME = noClasses()
            .that()
            .resideInAnyPackage(CORE, TREE, FORMAT, STORAGE)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(RUNTIME);

    /** The packages of {@code runtime}. Each may depend only on later ones and on the public interface. */
    private static final List<String> RUNTIME_LAYERS =
            List.of("engine", "leader", "recovery", "identity", "peers", "snapshots", "log", "dispatch");

    @ArchTest
    static void runtime_packages_are_layered(JavaClasses all) {
        String[] layers = subpackages(RUNTIME_API, RUNTIME_LAYERS);
        noClasses()
                .that()
                .resideInAPackage(RUNTIME_API)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(layers)
                .check(all);
        checkLayers(all, layers);
    }

    private static String[] subpackages(String parent, List<String> names) {
        return names.stream().map(name -> parent + "." + name).toArray(String[]::new);
    }

    /** Checks that no package depends on an earlier one. */
    private static void checkLayers(JavaClasses all, String[] layers) {
        for (int i = 1; i < layers.length; i++) {
            noClasses()
                    .that()
                    .resideInAPackage(layers[i])
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(Arrays.copyOf(layers, i))
                    .check(all);
        }
    }

    // ---- the client

    @ArchTest
    static final ArchRule CLIENT_DOES_NOT_DEPEND_ON_ENGINE_OR_SERVER = noClasses()
            .that()
            .resideInAPackage(CLIENT)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(ENGINE, SERVER, "org.apache..");

    /** Only applications that supply an event loop need Vert.x. */
    @ArchTest
    static final ArchRule VERTX_IS_OPTIONAL_IN_THE_CLIENT = noClasses()
            .that()
            .resideInAPackage(CLIENT)
            .and()
            .haveNameNotMatching(".*\\.(session\\.NetworkLoop|internal\\.net\\.VertxNetwork.*)")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.vertx..");

    @ArchTest
    static final ArchRule CLIENT_USES_NO_VERTX_INTERNALS = noClasses()
            .that()
            .resideInAPackage(CLIENT)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vertx.core.internal..", "io.netty..");

    /** These dependencies are optional for applications. */
    @ArchTest
    static final ArchRule MICROMETER_AND_YAML_ARE_OPTIONAL = noClasses()
            .that()
            .resideInAPackage(CLIENT)
            .and()
            .haveNameNotMatching(".*\\.(metrics\\..*|internal\\.binding\\.DocumentParser\\$YamlText)")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.micrometer..", "org.yaml..");

    /** Otherwise simulations would not be deterministic. */
    @ArchTest
    static final ArchRule CLIENT_SOCKETS_RANDOMNESS_AND_TIME_ARE_INJECTED = noClasses()
            .that()
            .resideInAPackage(CLIENT)
            .and()
            .resideOutsideOfPackage(CLIENT_NETWORK)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("java.nio.channels..")
            .orShould()
            .callMethod(UUID.class, "randomUUID")
            .orShould()
            .callMethod(Math.class, "random")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(ThreadLocalRandom.class, SecureRandom.class)
            .orShould()
            .callMethod(System.class, "currentTimeMillis");

    @ArchTest
    static final ArchRule CLIENT_READS_NANO_TIME_ONLY_IN_MONOTONIC_CLOCK = noClasses()
            .that()
            .resideInAPackage(CLIENT)
            .and()
            .doNotHaveFullyQualifiedName("io.latchkey.client.session.MonotonicClock")
            .should()
            .callMethod(System.class, "nanoTime");

    // ---- the server

    /** The subpackages of the client port. Each may depend only on later ones, and none on the connections. */
    private static final List<String> CLIENT_PORT_LAYERS =
            List.of("subscription", "authz", "authn", "codec", "lock", "watch", "stats");

    @ArchTest
    static void client_port_packages_are_layered(JavaClasses all) {
        noClasses()
                .that()
                .resideInAPackage(CLIENT_PORT + ".*..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(CLIENT_PORT)
                .check(all);
        checkLayers(all, subpackages(CLIENT_PORT, CLIENT_PORT_LAYERS));
    }

    @ArchTest
    static final ArchRule ONLY_SERVER_WIRING_AND_BACKUP_DEPEND_ON_STORAGE = noClasses()
            .that(IN_SERVER.and(not(resideInAnyPackage(
                    "io.latchkey.server", "io.latchkey.server.platform", "io.latchkey.server.backup"))))
            .should()
            .dependOnClassesThat()
            .resideInAPackage(STORAGE);

    @ArchTest
    static final ArchRule PEER_TRANSPORT_DOES_NOT_DEPEND_ON_ENGINE_OR_SERVER_INTERNALS = noClasses()
            .that()
            .resideInAPackage("io.latchkey.server.peer")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    CORE,
                    TREE,
                    FORMAT,
                    "io.latchkey.server",
                    "io.latchkey.server.settings",
                    "io.latchkey.server.replica",
                    "io.latchkey.server.zk..",
                    "io.latchkey.server.http..");

    @ArchTest
    static final ArchRule SERVER_COMMON_IS_INDEPENDENT = noClasses()
            .that()
            .resideInAPackage("io.latchkey.server.common")
            .should()
            .dependOnClassesThat(
                    resideInAPackage("io.latchkey..").and(resideOutsideOfPackage("io.latchkey.server.common")));

    @ArchTest
    static final ArchRule ONLY_THE_WIRING_DEPENDS_ON_ROLLOUTS = noClasses()
            .that()
            .resideOutsideOfPackage("io.latchkey.server..rollout")
            .and()
            .haveNameNotMatching(".*\\.(NodeVerticle|NodeComponentFactory|ApiRouter)")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.latchkey.server.rollout", "io.latchkey.server.http.rollout");

    /** A feature's routes are under {@code server.http}, so a change to request parsing cannot affect stored records. */
    @ArchTest
    static final ArchRule FEATURES_DO_NOT_DEPEND_ON_HTTP = noClasses()
            .that()
            .resideInAPackage(SERVER)
            .and()
            .resideOutsideOfPackages(
                    "io.latchkey.server",
                    "io.latchkey.server.setup",
                    "io.latchkey.server.settings",
                    "io.latchkey.server.http..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.latchkey.server.http..", "io.vertx.ext.web..");

    /**
     * Otherwise seeded schedules could not reproduce a decision. The rule lists the classes that read or store rollouts,
     * so that it covers every new class, and fails for a name that no longer exists.
     */
    @ArchTest
    static void rollout_decisions_have_no_clock_or_io(JavaClasses all) {
        String rollout = "io.latchkey.server.rollout";
        Class<?>[] exempt = Stream.of(
                        "Coverage",
                        "RolloutContext",
                        "RolloutDriver",
                        "RolloutEvaluator",
                        "RolloutEvents",
                        "RolloutIndex",
                        "RolloutPlan",
                        "RolloutRecords",
                        "RolloutRetry",
                        "RolloutStore",
                        "RolloutWrite",
                        "Roster")
                .map(name -> all.get(rollout + "." + name).reflect())
                .toArray(Class<?>[]::new);
        noClasses()
                .that()
                .resideInAPackage(rollout)
                .and()
                .doNotBelongToAnyOf(exempt)
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.lang\\.System|java\\.io\\..*|io\\.vertx\\..*|.*\\.(WallClock|DataTree)")
                .check(all);
    }

    @ArchTest
    static final ArchRule SETTINGS_DO_NOT_DEPEND_ON_VERTX_OR_NETTY = noClasses()
            .that()
            .resideInAPackage("io.latchkey.server.settings")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.vertx..", "io.netty..");

    @ArchTest
    static final ArchRule SERVER_DOES_NOT_DEPEND_ON_CLIENT_OR_CLI = noClasses()
            .that(IN_SERVER)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(CLIENT, COMMANDS, "picocli..");

    // ---- the command line

    @ArchTest
    static final ArchRule ONLY_THE_INSPECT_COMMAND_DEPENDS_ON_STORAGE = noClasses()
            .that()
            .resideInAPackage(COMMANDS)
            .and()
            .haveNameNotMatching(".*\\.Inspect[^.]*") // including its nested classes
            .should()
            .dependOnClassesThat()
            .resideInAPackage(STORAGE);

    /**
     * Locks must not depend on the wall clock, which can be set. The exempt classes only print the time or resolve
     * relative times.
     */
    @ArchTest
    static final ArchRule ONLY_ELECT_BACKUP_AND_TIME_OPTIONS_READ_THE_CLOCK = noClasses()
            .that()
            .resideInAPackage(COMMANDS)
            .and()
            .haveNameNotMatching(".*\\.((Elect|Backup)Command|PastTime.Converter|RolloutPlanOptions.TimeConverter)")
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethodWhere(target(nameMatching("now")).and(target(owner(resideInAPackage("java.time")))));

    /** {@code Future.timeout} may run failure handlers on a global thread instead of the event loop. */
    @ArchTest
    static final ArchRule SERVER_FUTURES_TIME_OUT_ON_THEIR_EVENT_LOOP = noClasses()
            .that()
            .resideInAnyPackage("io.latchkey.server..", "io.latchkey.compat..")
            .should()
            .callMethodWhere(target(nameMatching("timeout")).and(target(owner(resideInAPackage("io.vertx.core")))));

    /** {@code ExpansionQueue} restarts a task that needs more memory by unwinding it with a runtime exception. */
    @ArchTest
    static final ArchRule PARSERS_DO_NOT_CATCH_RESTARTS = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.latchkey.server.config.format..",
                    "io.latchkey.server.config.split..",
                    "io.latchkey.server.config.validation..")
            .should(ArchCondition.from(DescribedPredicate.describe(
                    "catch every runtime exception",
                    (JavaClass type) -> type.getCodeUnits().stream()
                            .flatMap(unit -> unit.getTryCatchBlocks().stream())
                            .flatMap(block -> block.getCaughtThrowables().stream())
                            // A try-with-resources statement catches and rethrows Throwable.
                            .filter(caught -> !caught.isEquivalentTo(Throwable.class))
                            .anyMatch(caught -> caught.isAssignableFrom(RuntimeException.class)))));

    /** Otherwise text from a server could reach the terminal unescaped. Backups are binary and never go to a terminal. */
    @ArchTest
    static final ArchRule COMMANDS_PRINT_THROUGH_COMMAND_OUTPUT = noClasses()
            .that()
            .resideInAPackage(COMMANDS)
            .and()
            .haveNameNotMatching(MAIN + "|.*\\.support\\.CommandOutput")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "the target is an unescaped output", ArchitectureRulesTest::isUnescapedOutput));

    private static boolean isUnescapedOutput(JavaAccess<?> access) {
        String member = access.getTargetOwner().getSimpleName() + "." + access.getName();
        String origin = access.getOriginOwner().getSimpleName();
        return switch (member) {
            case "System.console" -> !origin.equals("Terminal");
            case "FileDescriptor.out" -> !origin.equals("BackupCommand");
            default ->
                member.matches(
                        "(System|FileDescriptor)\\.(out|err)|CommandLine\\.get(Out|Err)|Print(Writer|Stream)\\.<init>");
        };
    }

    /**
     * A renamed field must fail to compile. The exempt classes edit a stored audit record or draft, or add a field to the
     * response of any write.
     */
    @ArchTest
    static final ArchRule ROUTES_USE_TYPED_MESSAGES = noClasses()
            .that()
            .resideInAPackage("io.latchkey.server.http..")
            .and()
            .haveNameNotMatching(".*\\.(TimelineRoutes|DraftRoutes|EndedRolloutReport)")
            .should()
            .callMethodWhere(target(owner(nameMatching("io\\.vertx\\.core\\.json\\.JsonObject")))
                    .and(target(nameMatching("of|put.*|mergeIn|containsKey|get(?!Map).*"))));

    /**
     * Only {@code cli.support} sees the server's JSON. Other products have their own formats, and the exempt classes read a
     * local file or assemble the JSON output of a plan.
     */
    @ArchTest
    static final ArchRule COMMANDS_USE_TYPED_MESSAGES = noClasses()
            .that()
            .resideInAPackage(COMMANDS)
            .and()
            .resideOutsideOfPackages("..cli.support", "..cli.kubernetes", "..cli.migration")
            .and()
            .haveNameNotMatching(
                    ".*\\.(DirectoryMirror|Plan(Executor|Preview)|Publisher|(Import|Restore|Rm|Rollback)Command)(\\$.*)?")
            .should()
            .callMethodWhere(target(owner(resideInAPackage("com.fasterxml.jackson.databind..")))
                    .and(target(nameMatching("path|get|at|has.*|put.*|set|with.*"))));

    /** Locks store no configuration, and a Nacos publish only compares the value with the MD5 in the request. */
    @ArchTest
    static final ArchRule VALUES_ARE_READ_THROUGH_CONFIG_READER = noClasses()
            .that(resideInAnyPackage("io.latchkey.server.http..", "io.latchkey.compat..")
                    .or(nameMatching("io\\.latchkey\\.server\\..*(Routes|Json)(\\$.*)?")))
            .and()
            .haveNameNotMatching(".*\\.(ConfigReader|PendingLockRequest)(\\$.*)?")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "returns a stored value",
                    (JavaAccess<?> access) -> access.getTarget()
                                    .getFullName()
                                    .matches(
                                            "io\\.latchkey\\..*\\.((ConfigKeyEntry|KeyChange|Draft|GrayRelease\\$Item|Effect)\\.value|PendingChange\\.values|KeySearch\\$Match\\.text|ZNode\\.data)\\(\\)")
                            && !access.getOrigin().getFullName().contains(".NacosConfigService.publish(")));
}
