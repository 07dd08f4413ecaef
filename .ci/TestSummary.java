import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Summarizes the Surefire and Failsafe reports of all modules: failures with the end of their logs, skipped tests with
 * their reasons, and totals. Exits with 1 if a test failed or none passed.
 *
 * <p>Usage, from the project root: {@code java .ci/TestSummary.java ELAPSED_SECONDS NOT_RUN_DESCRIPTION}
 */
final class TestSummary {
    private static final int DETAILED_FAILURES_MAX = 5;
    private static final int MESSAGE_LINES_MAX = 12;
    private static final int LOG_LINES_MAX = 25;
    private static final int COLUMNS_MAX = 180;

    private record Failure(String test, String trace, Path log) {}

    private final List<Failure> failures = new ArrayList<>();
    private final Map<String, Integer> skippedByReason = new TreeMap<>();
    private int passed;

    public static void main(String[] arguments) throws Exception {
        TestSummary summary = new TestSummary();
        for (Path report : reports()) {
            summary.read(report);
        }
        summary.print(arguments[0], arguments[1]);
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
        NodeList tests = suite.getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            Element test = (Element) tests.item(i);
            String className = test.getAttribute("classname");
            List<Element> problems = children(test, "failure", "error");
            List<Element> skips = children(test, "skipped");
            if (!problems.isEmpty()) {
                String name = className + " > " + test.getAttribute("name");
                failures.add(new Failure(name, problems.get(0).getTextContent(), log(report, className)));
            } else if (!skips.isEmpty()) {
                skippedByReason.merge(className.replaceFirst(".*\\.", "") + ": " + reason(skips.get(0)), 1, Integer::sum);
            } else {
                passed++;
            }
        }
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
        return Files.exists(own) ? own : report.resolveSibling(topLevelClass + "-output.txt");
    }

    private void print(String elapsedSeconds, String notRun) throws IOException {
        for (int i = 0; i < failures.size(); i++) {
            System.out.println("\nFAILED: " + failures.get(i).test());
            if (i < DETAILED_FAILURES_MAX) {
                printDetails(failures.get(i));
            }
        }
        System.out.println("\nTest summary (" + elapsedSeconds + " s)");
        skippedByReason.forEach((reason, count) -> System.out.println("Skipped " + count + " in " + reason));
        System.out.println("Not run: " + notRun);
        int skipped = skippedByReason.values().stream().mapToInt(Integer::intValue).sum();
        System.out.println(passed + " passed, " + failures.size() + " failed, " + skipped + " skipped");
    }

    private static void printDetails(Failure failure) throws IOException {
        printIndented(failure.trace().lines().takeWhile(line -> !line.startsWith("\tat ")).limit(MESSAGE_LINES_MAX));
        printIndented(failure.trace().lines().filter(line -> line.startsWith("\tat io.latchkey.")).limit(2));
        if (Files.exists(failure.log())) {
            List<String> log = new String(Files.readAllBytes(failure.log()), StandardCharsets.UTF_8).lines().toList();
            System.out.println("  End of " + failure.log() + ":");
            printIndented(log.stream().skip(Math.max(0, log.size() - LOG_LINES_MAX)));
        }
    }

    private static void printIndented(Stream<String> lines) {
        lines.map(line -> line.length() > COLUMNS_MAX ? line.substring(0, COLUMNS_MAX) + " ..." : line)
                .forEach(line -> System.out.println("  " + line));
    }
}
