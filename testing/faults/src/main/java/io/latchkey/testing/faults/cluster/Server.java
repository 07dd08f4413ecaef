package io.latchkey.testing.faults.cluster;

import io.latchkey.client.testing.Ports;
import io.latchkey.zab.disk.LoopDisk;
import io.latchkey.zab.disk.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One server's ports, files and current process. Guarded by the lock of its {@link ProcessCluster}. */
final class Server {
    private static final long DISK_BYTES = 1L << 30;

    final int id;
    final int clientPort = Ports.free();
    final int peerPort = Ports.free();
    final int httpPort = Ports.free();

    private final Path config;
    private final Path log;
    private final Path storage;
    private @Nullable LoopDisk disk;
    private @Nullable Process process;
    private boolean paused;

    Server(int id, Path directory) {
        this.id = id;
        config = directory.resolve("server-" + id + ".yaml");
        log = directory.resolve("server-" + id + ".log");
        storage = directory.resolve(ProcessCluster.DATA).resolve("server-" + id);
    }

    /**
     * Creates the data directory and the configuration file. Timeouts keep their defaults. Snapshots are frequent, so
     * that short runs also recover from them.
     */
    void configure(String peers, String secret, boolean loopDisk) throws IOException, InterruptedException {
        Path root = Files.createDirectories(storage);
        if (loopDisk) {
            disk = LoopDisk.create(storage, DISK_BYTES);
            root = disk.path();
        }
        String data = root.resolve("data").toString().replace("'", "''");
        Files.writeString(
                config,
                String.join(
                        "\n",
                        "id: " + id,
                        "data: {dir: '" + data + "'}",
                        "client: {port: " + clientPort + ", tickTimeMs: 500, maxPerAddress: 0}",
                        "http: {port: " + httpPort + "}",
                        "peers: {address: 127.0.0.1, cluster: faults, secret: '" + secret + "', servers: '" + peers
                                + "'}",
                        "engine: {snapshotTxns: 200, eventLoops: " + (1 + id % 2) + "}",
                        ""));
    }

    boolean isRunning() {
        return process != null;
    }

    void start(Distribution distribution) throws IOException {
        process = distribution.startServer(config, log);
    }

    /** Returns the exit code, once, if the process has exited on its own. */
    Optional<Integer> reap() {
        if (process == null || process.isAlive()) {
            return Optional.empty();
        }
        int exitCode = process.exitValue();
        awaitExit();
        return Optional.of(exitCode);
    }

    /** Sends SIGKILL. {@link #awaitExit} must follow. */
    void kill() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    void awaitExit() {
        if (process != null) {
            Processes.awaitExit(process);
        }
        process = null;
        paused = false;
    }

    void setPaused(boolean pause) throws IOException, InterruptedException {
        if (process != null && paused != pause) {
            Shell.run("sh", "-c", "kill -" + (pause ? "STOP " : "CONT ") + process.pid());
            paused = pause;
        }
    }

    /** Discards everything that the dead process had not fsynced. */
    void losePower() throws IOException, InterruptedException {
        LoopDisk mounted = Objects.requireNonNull(disk, "power loss requires a loop disk");
        mounted.cutPower(() -> {});
        mounted.unmount();
        mounted.mount();
    }

    void unmount() throws IOException, InterruptedException {
        if (disk != null) {
            disk.close();
        }
    }
}
