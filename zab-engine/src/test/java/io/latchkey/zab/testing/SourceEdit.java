package io.latchkey.zab.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
        String source = Files.readString(file);
        if (!source.contains(correct) || source.indexOf(correct) != source.lastIndexOf(correct)) {
            throw new IOException(file + " must contain exactly once: " + correct);
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("planting a bug requires a JDK, but this Java runtime has no compiler");
        }
        Path edited = Files.writeString(output.resolve(file.getFileName()), source.replace(correct, wrong));
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        String[] arguments = {
            "-proc:none",
            "-nowarn",
            "-g",
            "-encoding",
            "UTF-8",
            "-cp",
            classPath,
            "-d",
            output.toString(),
            edited.toString()
        };
        if (compiler.run(null, messages, messages, arguments) != 0) {
            throw new IOException(
                    "the edit of " + file + " does not compile:\n" + messages.toString(StandardCharsets.UTF_8));
        }
    }
}
