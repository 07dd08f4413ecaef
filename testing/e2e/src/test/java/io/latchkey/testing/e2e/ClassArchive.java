package io.latchkey.testing.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Creates class data sharing archives from a first run. A JVM that starts with one needs about half the CPU time.
 */
final class ClassArchive {
    private static final Path DIR = Path.of("target", "class-archives").toAbsolutePath();

    private ClassArchive() {}

    /**
     * Returns the JVM options that use the named archive, and creates the archive if it is missing or outdated.
     *
     * @param java the java command and its options, including the class path or jar
     * @param source the file whose modification time invalidates the archive
     * @param firstRun arguments with which the process loads its usual classes and exits
     */
    static synchronized List<String> options(String name, List<String> java, Path source, List<String> firstRun) {
        if (!System.getProperty("java.vm.info").contains("sharing")) {
            return List.of(); // The archive would extend the JDK's own, which the JDK of bin/coverage lacks.
        }
        Path archive = DIR.resolve(name + ".jsa");
        try {
            Files.createDirectories(DIR);
            // the tests run in several processes
            try (FileChannel lock = FileChannel.open(
                            DIR.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var held = lock.lock()) {
                if (!held.isValid() || !Files.exists(archive) || isOlder(archive, source)) {
                    create(archive, java, firstRun);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
    }

    private static boolean isOlder(Path archive, Path source) throws IOException {
        return Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(source)) < 0;
    }

    private static void create(Path archive, List<String> java, List<String> firstRun) throws IOException {
        Path scratch = Files.createTempDirectory(DIR, "first-run");
        Path output = scratch.resolve("output");
        Path fresh = scratch.resolve("archive");
        List<String> command = new ArrayList<>(java);
        command.add(1, "-XX:ArchiveClassesAtExit=" + fresh);
        firstRun.forEach(argument -> command.add(argument.replace("SCRATCH", scratch.toString())));
        try (Program run = Program.start(output, command, Map.of())) {
            run.awaitExit();
            if (!Files.exists(fresh)) {
                throw new IllegalStateException("no class archive was created by " + command + ":\n" + run.output());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        Files.move(fresh, archive, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
