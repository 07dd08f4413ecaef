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
 * Classes as they lie in memory, kept from a first run, as {@code bin/latchkey} keeps them: what starts with them needs
 * about half of the processor time.
 */
final class ClassArchive {
    private static final Path DIR = Path.of("target", "class-archives").toAbsolutePath();

    private ClassArchive() {}

    /**
     * The options that let a program start with the archive of that name, which is made if it is not there.
     *
     * @param java     the program and its options, with class path or jar
     * @param made     when what the archive is made of was made
     * @param firstRun arguments with which the program loads what it usually needs, and ends
     */
    static synchronized List<String> options(String name, List<String> java, Path made, List<String> firstRun) {
        Path archive = DIR.resolve(name + "-" + Runtime.version().feature() + ".jsa");
        try {
            Files.createDirectories(DIR);
            // the tests run in several processes
            try (FileChannel lock = FileChannel.open(
                            DIR.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var held = lock.lock()) {
                if (!held.isValid() || !Files.exists(archive) || isOlder(archive, made)) {
                    make(archive, java, firstRun);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds=off", "-Xlog:cds+dynamic=off");
    }

    private static boolean isOlder(Path archive, Path made) throws IOException {
        return Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(made)) < 0;
    }

    private static void make(Path archive, List<String> java, List<String> firstRun) throws IOException {
        Path scratch = Files.createTempDirectory(DIR, "first-run");
        Path output = scratch.resolve("output");
        Path fresh = scratch.resolve("archive");
        List<String> command = new ArrayList<>(java);
        command.add(1, "-XX:ArchiveClassesAtExit=" + fresh);
        firstRun.forEach(argument -> command.add(argument.replace("SCRATCH", scratch.toString())));
        try (Program run = Program.start(output, command, Map.of())) {
            run.awaitEnd();
            if (!Files.exists(fresh)) {
                throw new IllegalStateException("no archive of classes came of " + command + ":\n" + run.said());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        Files.move(fresh, archive, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
