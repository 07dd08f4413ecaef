package io.latchkey.testing.api;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles the code examples in a module's Javadoc against the test classpath. */
public final class JavadocExamples {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code\\R(.*?)\\s*\\*\\s*}</pre>");

    private JavadocExamples() {}

    /**
     * Compiles each example under {@code src/main/java}. An example that starts with an annotation declares members;
     * any other example is a method body. An ellipsis stands for omitted statements.
     *
     * @param imports the import statements of the generated classes
     * @param context returns the fields and types that the examples of a class refer to, given its simple name
     * @param output the directory for the class files
     * @return the compiler errors
     * @throws IllegalStateException if the module has no examples
     */
    public static List<String> errors(String imports, UnaryOperator<String> context, Path output) throws IOException {
        List<JavaFileObject> units = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String type = String.valueOf(file.getFileName()).replace(".java", "");
                Matcher example = EXAMPLE.matcher(Files.readString(file));
                while (example.find()) {
                    String code =
                            example.group(1).replaceAll("(?m)^\\s*\\*", "").replace("...", "");
                    String members =
                            code.strip().startsWith("@") ? code : "void run() throws Exception {" + code + "\n}";
                    String name = type.replace('-', '_') + "Example" + units.size();
                    units.add(
                            new Source(name, imports + "class " + name + " {" + context.apply(type) + members + "\n}"));
                }
            }
        }
        if (units.isEmpty()) {
            throw new IllegalStateException("no Javadoc examples found under src/main/java");
        }
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        List<String> options = List.of("-proc:none", "-d", output.toString());
        ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, found, options, null, units)
                .call();
        return found.getDiagnostics().stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .map(each -> each.getSource() + ": " + each.getMessage(Locale.ROOT))
                .toList();
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String name, String text) {
            super(URI.create("string:///" + name + Kind.SOURCE.extension), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }
}
