package io.latchkey.cli.support;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Selects the JVM options of a command from an environment that may be meant for a server.
 *
 * <p>The launchers rename the variables that the JVM reads, run {@link #FLAG} in a separate JVM, and pass its output to
 * the command's JVM as an argument file.
 */
public final class CommandJvmOptions {
    public static final String FLAG = "--command-jvm-options";

    private static final String RENAMED = "_LATCHKEY_";
    private static final String OPTIONS_FILE = "-XX:VMOptionsFile=";

    /** An argument file may name an options file. The JVM allows no further nesting. */
    private static final int FILE_DEPTH_MAX = 2;

    private static final String MODULE_OPTION = "--(add-(opens|exports|reads|modules)|module-path)";

    /**
     * The options that two processes can share: properties, upper limits, and the locations of security providers. Any
     * other option may bind a port, overwrite a file, commit memory or print to standard output.
     */
    private static final Pattern SHARED =
            Pattern.compile("-D(?!com\\.sun\\.management|logback\\.)|-X(mx|ss|share:off|showSettings|bootclasspath/a:)"
                    + "|-XX:(MaxHeapSize|MaxRAM|MinRAM|ActiveProcessorCount|.UseContainerSupport|UseAVX|UseSVE)|"
                    + MODULE_OPTION);

    private final StringBuilder selected = new StringBuilder();
    private final Consumer<String> warnings;

    private CommandJvmOptions(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Returns the content of an argument file, with the options in the JVM's order of precedence. */
    public static String select(Map<String, String> environment, Consumer<String> warnings) {
        CommandJvmOptions options = new CommandJvmOptions(warnings);
        options.addVariable(environment.getOrDefault(RENAMED + "JAVA_TOOL_OPTIONS", ""), JvmOptionSyntax.VARIABLE);
        options.addVariable(environment.getOrDefault(RENAMED + "JDK_JAVA_OPTIONS", ""), JvmOptionSyntax.VARIABLE);
        options.addVariable(
                environment.getOrDefault("LATCHKEY_JAVA_OPTS", ""),
                File.separatorChar == '/' ? JvmOptionSyntax.SHELL : JvmOptionSyntax.WINDOWS);
        options.addVariable(environment.getOrDefault(RENAMED + "_JAVA_OPTIONS", ""), JvmOptionSyntax.VARIABLE);
        return options.selected.toString();
    }

    /** Reverts the launcher's renaming, so that a user's program receives the variables of the caller. */
    public static void restoreVariables(ProcessBuilder program) {
        for (String name : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            String value = program.environment().remove(RENAMED + name);
            if (value != null && !value.isEmpty()) {
                program.environment().put(name, value);
            }
        }
    }

    private void addVariable(String value, JvmOptionSyntax syntax) {
        add(syntax.split(value), 0);
    }

    private void add(List<String> words, int depth) {
        for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
            String option = rest.next();
            if (option.matches(MODULE_OPTION) && rest.hasNext()) {
                option += "=" + rest.next();
            }
            if (option.startsWith("@")) {
                addFile(option.substring(1), JvmOptionSyntax.ARGUMENT_FILE, depth);
            } else if (option.startsWith(OPTIONS_FILE)) {
                addFile(option.substring(OPTIONS_FILE.length()), JvmOptionSyntax.VARIABLE, depth);
            } else if (SHARED.matcher(option).lookingAt()) {
                selected.append(JvmOptionSyntax.quote(option)).append('\n');
            }
        }
    }

    private void addFile(String name, JvmOptionSyntax syntax, int depth) {
        if (depth == FILE_DEPTH_MAX) {
            warnings.accept("ignoring the JVM options in " + name + ": option files must not be nested");
            return;
        }
        try {
            add(syntax.split(new String(Files.readAllBytes(Path.of(name)), Charset.defaultCharset())), depth + 1);
        } catch (IOException e) {
            warnings.accept("ignoring the JVM options in " + name + ": the file must exist and be readable");
        }
    }
}
