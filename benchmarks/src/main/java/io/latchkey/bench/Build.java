package io.latchkey.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A build of Latchkey other than the working tree, with the JVM options that it ships with. */
record Build(Path jar, Path jvmOptions) {
    private static final int SEARCH_DEPTH = 4;

    /**
     * Returns the build of a commit, building it unless an earlier run did. The repository's working tree and index
     * are not modified.
     *
     * @param revision a Git revision, or the directory of a built checkout or unpacked release
     * @param cache the directory that retains built commits
     */
    static Build of(String revision, Path repository, Path cache) throws IOException, InterruptedException {
        if (revision.contains("/") && Files.isDirectory(Path.of(revision))) {
            return in(Path.of(revision));
        }
        String commit = resolve(revision, repository);
        Path checkout = cache.resolve(commit).toAbsolutePath();
        Path complete = checkout.resolve(".built");
        if (Files.notExists(complete)) {
            System.err.println("building " + commit + " in " + checkout + " ...");
            if (Files.exists(checkout)) {
                BenchMain.deleteAll(checkout);
            }
            Path archive = Files.createDirectories(checkout).resolve("sources.tar");
            run(repository, "git", "archive", "--output", archive.toString(), commit);
            run(checkout, "tar", "-xf", archive.toString());
            Files.delete(archive);
            // Each commit's own script knows its modules and Maven options, and builds before it runs a command.
            run(checkout, checkout.resolve("bin").resolve("latchkey").toString(), "--version");
            Files.createFile(complete);
        }
        return in(checkout);
    }

    private static String resolve(String revision, Path repository) throws IOException, InterruptedException {
        Process git = new ProcessBuilder(
                        "git", "rev-parse", "--quiet", "--verify", "--end-of-options", revision + "^{commit}")
                .directory(repository.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String commit = new String(git.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
        if (git.waitFor() != 0) {
            throw new IOException("'" + revision + "' must be a commit of " + repository + " or the path of a build");
        }
        return commit;
    }

    private static Build in(Path dir) throws IOException {
        return new Build(find(dir, "latchkey.jar"), find(dir, "jvm.options"));
    }

    /** Searches, because the locations differ between commits and releases. */
    private static Path find(Path dir, String name) throws IOException {
        try (Stream<Path> files = Files.find(dir, SEARCH_DEPTH, (file, attributes) -> file.endsWith(name))) {
            return files.min(Comparator.comparingInt(Path::getNameCount))
                    .orElseThrow(() ->
                            new IOException(dir + " does not contain " + name + "; run its bin/latchkey to build it"))
                    .toAbsolutePath();
        }
    }

    private static void run(Path dir, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(dir.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (process.waitFor() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' failed with exit code " + process.exitValue());
        }
    }
}
