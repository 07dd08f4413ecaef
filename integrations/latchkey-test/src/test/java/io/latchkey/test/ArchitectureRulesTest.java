package io.latchkey.test;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.latchkey.server.NodeVerticle;
import io.latchkey.zab.core.InvariantViolationError;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;

/** The project's architecture rules that apply to this module. */
@AnalyzeClasses(packages = "io.latchkey.test", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureRulesTest {
    /** The module runs the unmodified server, and depends only on its assembly and configuration classes. */
    @ArchTest
    static final ArchRule NO_DEPENDENCY_ON_SERVER_INTERNALS = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.latchkey.server.zk..",
                    "io.latchkey.server.http..",
                    "io.latchkey.server.peer..",
                    "io.latchkey.cli..",
                    "io.latchkey.server.replica..",
                    "io.latchkey.zab.core..",
                    "io.latchkey.zab.codec..");

    @ArchTest
    static final ArchRule ONLY_NODE_DEPENDS_ON_NODE_VERTICLE = noClasses()
            .that()
            .haveNameNotMatching(".*\\.Node(\\$Life)?")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(NodeVerticle.class);

    /** {@code Path} only identifies a test's certificate files, which the server reads. */
    @ArchTest
    static final ArchRule NO_FILE_ACCESS = noClasses()
            .should()
            .dependOnClassesThat(
                    resideInAnyPackage("net.openhft..", "java.nio.file..").and(not(equivalentTo(Path.class))))
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.io.File");

    @ArchTest
    static final ArchRule ONLY_THE_EXTENSION_DEPENDS_ON_JUNIT = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(LatchkeyExtension|LatchkeyTest|LatchkeyExtension.ExtensionOptions)(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.junit..");

    @ArchTest
    static final ArchRule NO_VERTX_INTERNALS =
            noClasses().should().dependOnClassesThat().resideInAnyPackage("io.vertx.core.internal..", "io.netty..");

    @ArchTest
    static final ArchRule NO_THREADS = noClasses()
            .should()
            .callConstructor(Thread.class, Runnable.class, String.class)
            .orShould()
            .callConstructor(Thread.class, Runnable.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(ThreadPoolExecutor.class)
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Executors.class);

    @ArchTest
    static final ArchRule NO_SLEEP = noClasses().should().callMethod(Thread.class, "sleep", long.class);

    @ArchTest
    static final ArchRule NO_SYNCHRONIZED = methods().should().notHaveModifier(JavaModifier.SYNCHRONIZED);

    @ArchTest
    static final ArchRule NO_MUTABLE_STATICS =
            fields().that().areStatic().should().beFinal();

    @ArchTest
    static final ArchRule NO_SYSTEM_PROPERTIES_ENVIRONMENT_EXIT_OR_WALL_CLOCK = noClasses()
            .should()
            .callMethod(System.class, "getProperty", String.class)
            .orShould()
            .callMethod(System.class, "getProperty", String.class, String.class)
            .orShould()
            .callMethod(System.class, "getenv", String.class)
            .orShould()
            .callMethod(System.class, "exit", int.class)
            .orShould()
            .callMethod(System.class, "currentTimeMillis");

    @ArchTest
    static final ArchRule NO_DEPENDENCY_ON_INVARIANT_VIOLATION_ERROR =
            noClasses().should().dependOnClassesThat().areAssignableTo(InvariantViolationError.class);
}
