package io.latchkey.testing.faults;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Releases a resource when closed, or when the JVM exits first, as it does on Ctrl-C. */
public final class Cleanup implements Closeable {
    private static volatile boolean exiting;

    private final Closeable resource;
    private final Thread hook = new Thread(this::onExit, "cleanup");

    /** @param resource must tolerate being closed twice, and from another thread */
    public Cleanup(Closeable resource) {
        this.resource = resource;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Returns whether the JVM is exiting, in which case the current run is aborted and has no verdict. */
    public static boolean isExiting() {
        return exiting;
    }

    private static void markExiting() {
        exiting = true;
    }

    private void onExit() {
        markExiting();
        try {
            resource.close();
        } catch (IOException e) {
            System.err.println("latchkey-faults: " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        resource.close();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            markExiting();
        }
    }

    /** Deletes a directory that the test created, and that contains no mounted file system. */
    public static synchronized void deleteTree(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
