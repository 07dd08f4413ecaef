package io.latchkey.testing.snippets;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles the {@code java} blocks of a Markdown page against the test class path.
 *
 * <p>A block that starts with {@code package} or {@code import} is a source file. A block that starts with an
 * annotation, a modifier or {@code void} is a class body, whose members the later blocks can use. Any other block is a
 * method body. {@code { ... }} stands for an empty block.
 */
final class SnippetCompiler implements AutoCloseable {
    static final Pattern BLOCK = Pattern.compile("(?ms)^ *```java\n(.*?)^ *```");

    private static final String COMMENTS = "\\s*(//.*\\s+)*";
    private static final Pattern FILE = Pattern.compile(COMMENTS + "(package|import) ");
    private static final Pattern MEMBERS = Pattern.compile(COMMENTS + "(@|(public|protected|private|static|void) )");
    private static final List<String> OPTIONS = List.of("-proc:none", "-Xlint:deprecation");

    private final JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    private final StandardJavaFileManager files =
            javac.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);

    /**
     * Returns the errors and uses of deprecated APIs, as {@code NAME:LINE: MESSAGE}.
     *
     * @param context imports, and a class {@code Context} with the variables and methods that the page assumes
     */
    synchronized List<String> problems(String name, String page, String context) throws IOException {
        String imports =
                context.lines().filter(line -> line.startsWith("import ")).collect(Collectors.joining());
        List<Source> sources = new ArrayList<>(List.of(new Source("context", "Context", context)));
        String parent = "Context";
        for (MatchResult block : BLOCK.matcher(page).results().toList()) {
            // The padding makes the compiler report the line numbers of the page.
            String padding = page.substring(0, block.start(1)).replaceAll("[^\n]+", "");
            String code = padding + block.group(1).replace("{ ... }", "{}");
            String type = "Line" + padding.length();
            if (FILE.matcher(code).lookingAt()) {
                sources.add(new Source(name, type, code));
            } else {
                String body = MEMBERS.matcher(code).lookingAt() ? code : "void run() throws Exception {" + code + "}";
                sources.add(new Source(
                        name, type, "%s abstract class %s extends %s {%s}".formatted(imports, type, parent, body)));
                parent = type;
            }
        }
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        ((JavacTask) javac.getTask(null, files, diagnostics, OPTIONS, null, sources)).analyze();
        return diagnostics.getDiagnostics().stream()
                .filter(found -> found.getKind() == Diagnostic.Kind.ERROR || found.getSource() instanceof Source)
                .map(SnippetCompiler::describe)
                .toList();
    }

    private static String describe(Diagnostic<? extends JavaFileObject> found) {
        String place = found.getSource() == null ? "" : found.getSource().getName() + ":" + found.getLineNumber();
        return place + ": " + found.getMessage(Locale.ROOT).replaceAll("\\s+", " ");
    }

    @Override
    public void close() throws IOException {
        files.close();
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String name;
        private final String text;

        /** @param type the name of the class that a compact source file declares implicitly */
        Source(String name, String type, String text) {
            super(URI.create(type + ".java"), Kind.SOURCE);
            this.name = name;
            this.text = text;
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }

        /** A public class can have any name. */
        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return !simpleName.endsWith("-info");
        }
    }
}
