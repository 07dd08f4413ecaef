package io.latchkey.zab.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Plants a bug in a copy of one production source file, so that production code needs no test hook.
 *
 * @param correct text that occurs exactly once in the file
 * @param wrong its replacement
 */
public record SourceEdit(Path file, String correct, String wrong) {
    /**
     * Compiles the edited file, which is also written to the output directory.
     *
     * @throws IOException if the edit no longer applies to the file or does not compile
     */
    public void compile(String classPath, Path output) throws IOException {
        compile(List.of(this), classPath, output);
    }

    /** Returns the edited text of each file. Several edits may apply to the same file. */
    public static Map<Path, String> apply(List<SourceEdit> edits) throws IOException {
        Map<Path, String> sources = new LinkedHashMap<>();
        for (SourceEdit edit : edits) {
            String source = sources.containsKey(edit.file) ? sources.get(edit.file) : Files.readString(edit.file);
            if (!source.contains(edit.correct) || source.indexOf(edit.correct) != source.lastIndexOf(edit.correct)) {
                throw new IOException(edit.file + " must contain exactly once: " + edit.correct);
            }
            sources.put(edit.file, source.replace(edit.correct, edit.wrong));
        }
        return sources;
    }

    /** Applies several edits and compiles the results together. */
    public static void compile(List<SourceEdit> edits, String classPath, Path output) throws IOException {
        Map<Path, String> sources = apply(edits);
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("planting a bug requires a JDK, but this Java runtime has no compiler");
        }
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none", "-nowarn", "-g", "-encoding", "UTF-8", "-cp", classPath, "-d", output.toString()));
        for (Map.Entry<Path, String> source : sources.entrySet()) {
            Path edited = output.resolve(source.getKey().getFileName());
            arguments.add(Files.writeString(edited, source.getValue()).toString());
        }
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        if (compiler.run(null, messages, messages, arguments.toArray(String[]::new)) != 0) {
            throw new IOException("the edit of " + sources.keySet() + " does not compile:\n"
                    + messages.toString(StandardCharsets.UTF_8));
        }
    }
}
