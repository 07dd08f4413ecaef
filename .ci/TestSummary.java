import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Summarizes the Surefire and Failsafe reports of all modules: failures with the end of their logs, skipped tests with
 * their reasons, the modules that did not run, and totals. Exits with 1 if a test failed or none passed. With the
 * environment variable {@code LATCHKEY_TEST_TIMINGS}, it also lists the slowest classes.
 *
 * <p>Usage, from the project root: {@code java .ci/TestSummary.java MAVEN_LOG ELAPSED_SECONDS NOT_RUN_DESCRIPTION SEED},
 * where the seed is empty outside the long tier.
 */
final class TestSummary {
    private static final int DETAILED_FAILURES_MAX = 5;
    private static final int MESSAGE_LINES_MAX = 16;
    private static final int LOG_LINES_MAX = 25;
    private static final int BUILD_ERROR_LINES_MAX = 30;
    private static final int SLOWEST_CLASSES = 15;
    private static final int COLUMNS_MAX = 180;
    private static final Pattern SKIPPED_MODULE = Pattern.compile("\\[INFO] (.+?)(?: \\d\\S*)? \\.* ?SKIPPED");

    private record Failure(String test, String command, String trace, Path log) {}

    private final List<Failure> failures = new ArrayList<>();
    private final Map<String, Integer> skippedByReason = new TreeMap<>();
    private final Map<String, Double> secondsByClass = new TreeMap<>();
    private final String seed;
    private int passed;

    private TestSummary(String seed) {
        this.seed = seed;
    }

    public static void main(String[] arguments) throws Exception {
        TestSummary summary = new TestSummary(arguments[3]);
        for (Path report : reports()) {
            summary.read(report);
        }
        summary.print(lines(Path.of(arguments[0])), arguments[1], arguments[2]);
        System.exit(summary.failures.isEmpty() && summary.passed > 0 ? 0 : 1);
    }

    private static List<Path> reports() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(""), 5)) {
            return files.filter(file -> file.toString().matches(".*/target/(surefire|failsafe)-reports/TEST-.*\\.xml"))
                    .sorted()
                    .toList();
        }
    }

    private void read(Path report) throws Exception {
        Element suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getDocumentElement();
        // The report of a repeat on another class path is named like a.b.CTest(spring-boot-4).
        boolean isVariant = suite.getAttribute("name").contains("(");
        NodeList tests = suite.getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            Element test = (Element) tests.item(i);
            String className = test.getAttribute("classname");
            String time = test.getAttribute("time").replace(",", "");
            secondsByClass.merge(simpleName(className), time.isEmpty() ? 0 : Double.parseDouble(time), Double::sum);
            List<Element> problems = children(test, "failure", "error");
            List<Element> skips = children(test, "skipped");
            if (!problems.isEmpty()) {
                String name = className + " > " + test.getAttribute("name");
                String command = command(className, test.getAttribute("name"), isVariant);
                failures.add(new Failure(name, command, problems.get(0).getTextContent(), log(report, className)));
            } else if (!skips.isEmpty()) {
                skippedByReason.merge(className.replaceFirst(".*\\.", "") + ": " + reason(skips.get(0)), 1, Integer::sum);
            } else {
                passed++;
            }
        }
    }

    private static String simpleName(String className) {
        return className.replaceFirst("\\$.*", "").replaceFirst(".*\\.", "");
    }

    /** The name is empty if the class failed outside a method, and a parameterized test appends its arguments. */
    private String command(String className, String name, boolean isVariant) {
        String method = name.replaceFirst("(?s)\\W.*", "");
        return "bin/test '" + simpleName(className) + (method.isEmpty() ? "" : "#" + method) + "'"
                + (isVariant ? " -Dtest.variants.skip=false" : "")
                + (seed.isEmpty() ? "" : " -Dtest.seed=" + seed)
                + (seed.isEmpty() || !method.isEmpty() ? "" : " -Dtest.groups.excluded=");
    }

    private static List<String> lines(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
    }

    private static List<Element> children(Element parent, String... names) {
        List<Element> children = new ArrayList<>();
        for (String name : names) {
            NodeList nodes = parent.getElementsByTagName(name);
            for (int i = 0; i < nodes.getLength(); i++) {
                children.add((Element) nodes.item(i));
            }
        }
        return children;
    }

    /** A disabled test has a message attribute; a failed assumption has a stack trace instead. */
    private static String reason(Element skipped) {
        String text = skipped.hasAttribute("message") ? skipped.getAttribute("message") : skipped.getTextContent();
        return text.strip().lines().findFirst().orElse("no reason given").replaceFirst(".*Assumption failed: ", "");
    }

    /** Classes that run concurrently in one JVM write their own log files. */
    private static Path log(Path report, String className) {
        String topLevelClass = className.replaceFirst("\\$.*", "");
        Path own = report.getParent().resolveSibling("test-output").resolve(topLevelClass + ".txt");
        String surefire = report.getFileName().toString().replaceFirst("TEST-(.*)\\.xml", "$1-output.txt");
        return Files.exists(own) ? own : report.resolveSibling(surefire);
    }

    private void print(List<String> mavenLog, String elapsedSeconds, String notRun) throws IOException {
        printBuildErrors(mavenLog);
        for (int i = 0; i < failures.size(); i++) {
            System.out.println("\nFAILED: " + failures.get(i).test());
            if (i < DETAILED_FAILURES_MAX) {
                printDetails(failures.get(i));
            }
        }
        if (System.getenv("LATCHKEY_TEST_TIMINGS") != null) {
            printSlowestClasses();
        }
        System.out.println("\nTest summary (" + elapsedSeconds + " s)");
        skippedByReason.forEach((reason, count) -> System.out.println("Skipped " + count + " in " + reason));
        System.out.println("Not run: " + notRun);
        printSkippedModules(mavenLog);
        if (secondsByClass.isEmpty() && mavenLog.contains("[INFO] BUILD SUCCESS")) {
            System.out.println("No test ran. A name must match a class or a method exactly.");
        }
        failures.stream()
                .map(Failure::command)
                .distinct()
                .forEach(command -> System.out.println("Repeat with: " + command));
        int skipped = skippedByReason.values().stream().mapToInt(Integer::intValue).sum();
        System.out.println(passed + " passed, " + failures.size() + " failed, " + skipped + " skipped");
    }

    /** Prints the goals that failed for another reason than a test, such as a compilation error or a crashed JVM. */
    private static void printBuildErrors(List<String> mavenLog) {
        List<String> errors = new ArrayList<>();
        boolean relevant = mavenLog.stream().noneMatch(line -> line.matches(".* BUILD (SUCCESS|FAILURE)"));
        for (String line : mavenLog) {
            if (line.startsWith("[ERROR] Failed to execute goal")) {
                relevant = !line.contains("There are test failures");
            } else if (line.startsWith("[ERROR] To see the full stack trace")) {
                break;
            }
            if (relevant && !line.matches("\\[ERROR] ?")) {
                errors.add(line);
            }
        }
        if (!errors.isEmpty()) {
            System.out.println("\nThe build failed:");
            errors.stream().limit(BUILD_ERROR_LINES_MAX).forEach(line -> System.out.println("  " + line));
        }
    }

    private static void printSkippedModules(List<String> mavenLog) {
        List<String> modules = mavenLog.stream()
                .map(SKIPPED_MODULE::matcher)
                .filter(Matcher::matches)
                .map(match -> match.group(1))
                .toList();
        if (!modules.isEmpty()) {
            System.out.println("Modules that did not run because of the failure: " + String.join(", ", modules));
        }
    }

    private void printSlowestClasses() {
        System.out.println("\nSlowest classes");
        secondsByClass.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST_CLASSES)
                .forEach(entry -> System.out.printf("%5.0f s  %s%n", entry.getValue(), entry.getKey()));
    }

    private static void printDetails(Failure failure) throws IOException {
        // AssertJ prints the expectation last, so a long message keeps both ends.
        List<String> message = failure.trace().lines().takeWhile(line -> !line.startsWith("\tat ")).toList();
        int omitted = message.size() - MESSAGE_LINES_MAX;
        if (omitted > 0) {
            printIndented(message.stream().limit(MESSAGE_LINES_MAX / 2));
            System.out.println("  ... " + omitted + " lines omitted ...");
        }
        printIndented(message.stream().skip(omitted > 0 ? MESSAGE_LINES_MAX / 2 + omitted : 0));
        printIndented(failure.trace().lines().filter(line -> line.startsWith("\tat io.latchkey.")).limit(4));
        if (Files.exists(failure.log())) {
            List<String> log = lines(failure.log());
            System.out.println("  End of " + failure.log() + ":");
            printIndented(log.stream().skip(Math.max(0, log.size() - LOG_LINES_MAX)));
        }
    }

    private static void printIndented(Stream<String> lines) {
        lines.map(line -> line.length() > COLUMNS_MAX ? line.substring(0, COLUMNS_MAX) + " ..." : line)
                .forEach(line -> System.out.println("  " + line));
    }
}
