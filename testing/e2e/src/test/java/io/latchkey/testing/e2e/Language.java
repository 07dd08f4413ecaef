package io.latchkey.testing.e2e;

import static io.latchkey.client.testing.Repository.ROOT;

import io.latchkey.client.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A language that has an HTTP client library, samples and a documentation page, and its interpreter. */
enum Language {
    PYTHON("python", "%s_without_library.py", "py", "python3", """
            with Lock("taken/1") as lock:
                print("has it", flush=True)
                input()
                lock.keep_alive()
                print("has it still" if lock.valid() else "lost it")
            """),
    NODE("node", "%s-without-library.mjs", "mjs", "node", """
            await withLock("taken/1", async (lock) => {
              console.log("has it");
              await new Promise((done) => process.stdin.once("data", done));
              process.stdin.destroy();
              await lock.keepAlive();
              console.log(lock.valid() ? "has it still" : "lost it");
            });
            """);

    private final String directory;
    private final String sampleFile;
    private final String suffix;
    private final String interpreter;
    private final String lockCheck;

    Language(String folder, String sampleFile, String suffix, String interpreter, String looks) {
        this.directory = folder;
        this.sampleFile = sampleFile;
        this.suffix = suffix;
        this.interpreter = interpreter;
        this.lockCheck = looks;
    }

    /** Returns the lock sample, changed to check whether it holds its lock after it reads a line. */
    String programWithLockCheck() throws IOException {
        String program = sample("lock");
        String use = "\n" + lockCheck.substring(0, lockCheck.indexOf('('));
        return program.substring(0, program.indexOf(use) + 1) + lockCheck;
    }

    /** Returns the sample that uses no library for a task, {@code lock} or {@code watch}. */
    String sample(String task) throws IOException {
        return Files.readString(
                ROOT.resolve("samples/src/main").resolve(directory).resolve(sampleFile.formatted(task)));
    }

    /** Returns one of the guide's examples, which use the library. */
    String example(int index) throws IOException {
        return Pattern.compile("(?s)```" + suffix + "\n(.*?)```")
                .matcher(Files.readString(ROOT.resolve("docs/use").resolve(directory + ".md")))
                .results()
                .map(found -> found.group(1))
                .toList()
                .get(index);
    }

    /** Runs a program with the library on its path. */
    Program start(Path dir, String name, String program, String... arguments) throws IOException {
        return start(dir, name, program, Map.of(), arguments);
    }

    /** Runs one of the guide's examples, which take the server from the environment. */
    Program startExample(Path dir, String name, String example, String api) throws IOException {
        return start(dir, name, example, Map.of("LATCHKEY_API", api));
    }

    private Program start(Path dir, String name, String program, Map<String, String> variables, String... arguments)
            throws IOException {
        Tools.require(interpreter);
        Path library = ROOT.resolve("integrations").resolve(directory);
        Path installed = dir.resolve("node_modules/latchkey");
        if (this == NODE && !Files.exists(installed)) {
            Files.createDirectories(installed.getParent());
            try (Stream<Path> files = Files.walk(library)) {
                for (Path source : files.toList()) {
                    Files.copy(source, installed.resolve(library.relativize(source)));
                }
            }
        }
        Path file = Files.writeString(dir.resolve(name + "." + suffix), program);
        List<String> command = Stream.concat(Stream.of(interpreter, file.toString()), Stream.of(arguments))
                .toList();
        Map<String, String> environment = new HashMap<>(variables);
        environment.putAll(
                Map.of("PYTHONPATH", library.toString(), "PYTHONDONTWRITEBYTECODE", "1", "PYTHONUNBUFFERED", "1"));
        return Program.start(dir.resolve(file.getFileName() + ".out"), command, environment);
    }

    /** Runs a program that calls the library according to commands on its standard input. */
    Program driver(Path dir, String servers, int sessionSeconds) throws IOException {
        try (var driver = Language.class.getResourceAsStream("driver." + suffix)) {
            return start(dir, "driver", new String(driver.readAllBytes()), servers, String.valueOf(sessionSeconds));
        }
    }
}
