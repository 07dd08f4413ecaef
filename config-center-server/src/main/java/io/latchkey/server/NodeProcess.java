package io.latchkey.server;

import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.runtime.StateDivergenceException;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.transport.Transport;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one node as a process until a signal or a failure terminates it. */
public final class NodeProcess {
    private static final Logger log = LoggerFactory.getLogger(NodeProcess.class);
    private static final long STOP_SECONDS = 8;

    private static final int WORKERS = 4;
    private static final int HOSTS_FILE_MS = 5_000;
    private static final long LOOP_BUSY_MS_MAX = 2_000;

    private final ServerConfig config;
    private final ProcessContext context;
    private volatile @Nullable NodeVerticle running;
    private volatile boolean started;
    private volatile boolean stopping;

    public NodeProcess(ServerConfig config, ProcessContext context) {
        this.config = config;
        this.context = context;
    }

    /**
     * Runs the node and returns when it has stopped. If a signal terminates the process, the node shuts down gracefully
     * but this method does not return.
     *
     * @return whether the node stopped normally, because {@code end} completed
     */
    public boolean run(CompletableFuture<?> end) throws InterruptedException {
        Vertx vertx = vertx(config);
        context.onShutdown().accept(() -> stop(vertx));
        RestartPolicy restarts = new RestartPolicy(config.peers() == null);
        NodeRun run = NodeRun.FIRST;
        try {
            while (true) {
                Throwable problem = runUntilStopped(vertx, run, end);
                if (problem == null) {
                    return true;
                }
                run = run.next(restarts.decide(problem), problem);
                if (run == null) {
                    log.error("server {} is exiting: {}{}", config.id(), describe(problem), advice(problem));
                    return false;
                }
                log.error(
                        "server {} stopped serving and is restarting {}: {}",
                        config.id(),
                        run.fromPeers()
                                ? "with an empty data directory, to resynchronize from its peers"
                                : "from its local data",
                        describe(problem));
            }
        } catch (ExecutionException e) {
            if (!stopping) {
                log.error("server {} failed to start: {}", config.id(), describe(cause(e)));
                log.debug("stack trace of the failure", e);
            }
            return false;
        }
    }

    /**
     * Runs a node until {@code end} completes or a fatal error stops it.
     *
     * @return the error, or null if {@code end} completed
     * @throws ExecutionException if the node fails to start or to stop
     */
    private @Nullable Throwable runUntilStopped(Vertx vertx, NodeRun run, CompletableFuture<?> end)
            throws InterruptedException, ExecutionException {
        CompletableFuture<Void> fatal = new CompletableFuture<>();
        NodeVerticle verticle = new NodeVerticle(config, NodeEnvironment.local(), run, fatal::completeExceptionally);
        String node;
        try {
            node = vertx.deployVerticle(verticle)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get();
        } catch (ExecutionException e) {
            if (fatal.isDone()) { // The engine failed while startup waited for a leader.
                return cause(e);
            }
            throw e;
        }
        started = true;
        running = verticle;
        try {
            CompletableFuture.anyOf(end, fatal).get();
            return null;
        } catch (ExecutionException e) {
            running = null; // Otherwise its tree would stay in memory while the next run loads.
            vertx.undeploy(node).toCompletionStage().toCompletableFuture().get();
            return cause(e);
        }
    }

    private String advice(Throwable problem) {
        return problem instanceof StateDivergenceException && config.peers() == null
                ? ". No other server has a copy of the data; check the host's memory and disk. The restart rebuilds"
                        + " the tree from disk; if the failure repeats, restore a backup"
                : "";
    }

    private static Throwable cause(ExecutionException e) {
        return e.getCause() == null ? e : e.getCause();
    }

    private static String describe(Throwable problem) {
        String text = problem.getMessage() == null ? problem.toString() : problem.getMessage();
        for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
            if (cause instanceof AccessDeniedException denied) {
                return text + ": " + owner(denied.getFile());
            }
        }
        return text;
    }

    /**
     * Describes the file's owner, because Java reports no reason when it cannot open a file. The usual cause is that
     * the server was once started as root.
     */
    private static String owner(String file) {
        String owner;
        try {
            owner = "the file is owned by " + Files.getOwner(Path.of(file));
        } catch (IOException | RuntimeException e) {
            owner = "the file is owned by another user";
        }
        return "permission denied, " + owner
                + "; the data directory must be owned by the user that runs the server: chown -R USER DIRECTORY";
    }

    /**
     * Creates the node's Vert.x instance. Prefers io_uring to epoll, and both to Java's selectors, in order of cost.
     */
    public static Vertx vertx(ServerConfig config) {
        return AcceptedConnections.vertx(
                options(config),
                Stream.of(config.settings().get(Settings.ENGINE_IO_URING) ? Transport.IO_URING : null, Transport.EPOLL)
                        .filter(Objects::nonNull)
                        .toList());
    }

    /**
     * Disables the file cache, because Vert.x serves neither files nor class path resources here.
     *
     * <p>Peers may come back with new addresses. DNS reflects this automatically, but the hosts file must be reloaded.
     */
    private static VertxOptions options(ServerConfig config) {
        return new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions().setHostsRefreshPeriod(HOSTS_FILE_MS))
                .setEventLoopPoolSize(config.clients().loops())
                .setWorkerPoolSize(WORKERS)
                .setInternalBlockingPoolSize(WORKERS)
                .setMaxEventLoopExecuteTime(LOOP_BUSY_MS_MAX)
                .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false));
    }

    private void stop(Vertx vertx) {
        stopping = true;
        NodeVerticle node = running;
        if (node != null) {
            drain(node);
        }
        try {
            vertx.close().toCompletionStage().toCompletableFuture().get(STOP_SECONDS, TimeUnit.SECONDS);
            if (started) {
                log.info("server {} stopped", config.id());
            }
        } catch (ExecutionException | TimeoutException e) {
            log.warn("server {} did not shut down cleanly: {}", config.id(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void drain(NodeVerticle node) {
        try {
            node.drain().toCompletionStage().toCompletableFuture().get(NodeDrain.TOTAL_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.warn("server {} is stopping with requests in flight: {}", config.id(), e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
