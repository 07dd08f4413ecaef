package io.latchkey.cli.locks;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CredentialOptions;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.PortDiscovery;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.protocol.ZPath;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options shared by the commands that run a process under a lock or as an elected leader. */
final class LockedProcessOptions {
    private static final Duration CONNECT_DEFAULT = Duration.ofSeconds(5);
    /** A JVM that has just started needs this long for a TLS handshake, even if the server responds immediately. */
    private static final Duration CONNECT_MIN = Duration.ofSeconds(1);
    /** The default of the servers' minimum session timeout. */
    private static final Duration SESSION_MIN_DEFAULT = Duration.ofSeconds(4);
    /** Even killing a command without a grace period takes time. */
    private static final Duration STOP_MIN = Duration.ofSeconds(1);

    /** The delay before the command reports that it is still connecting. */
    private static final int SLOW_CONNECT_MS = 2_500;

    /** The action when the lock or leadership is lost. */
    enum OnLost {
        /** Terminate the command. */
        stop,
        /** Print a warning and let the command continue. */
        warn
    }

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT[,...]",
            defaultValue = "localhost:2181",
            description = "Client ports of the servers. Default: $$LATCHKEY_SERVER, then the ports reported by"
                    + " $$LATCHKEY_API, then localhost:2181.")
    private String servers = "localhost:2181";

    @Option(
            names = "--tls",
            description = "Connect over TLS; --server must be the TLS port. Implied by --ca and --cert. Default:"
                    + " $$LATCHKEY_TLS.")
    private boolean tls;

    @Mixin
    private final ScopeOption scope = new ScopeOption();

    @Mixin
    private final CredentialOptions signIn = new CredentialOptions.DefaultOptions();

    @Option(
            names = "--application",
            paramLabel = "NAME",
            description = "Application name that is shown as the holder, with the host and process ID.")
    private @Nullable String application;

    @Option(
            names = "--session",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "10s",
            description =
                    "Session timeout. The lock is lost if no server responds within this time. Servers allow 4s to 40s by default. Default: ${DEFAULT-VALUE}.")
    private Duration session = Duration.ofSeconds(10);

    @Option(
            names = "--on-lost",
            paramLabel = "ACTION",
            defaultValue = "stop",
            description = "Action if the lock or leadership is lost: stop or warn. Default: ${DEFAULT-VALUE}.")
    OnLost onLost = OnLost.stop;

    @Option(
            names = "--kill-after",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            defaultValue = "5s",
            description =
                    "Grace period before COMMAND is killed. With --on-lost stop, it is added to the session timeout"
                            + " on the servers, so that COMMAND ends before its successor starts. If their maximum is too low"
                            + " for that, a loss has a shorter grace period. Default: ${DEFAULT-VALUE}.")
    Duration killAfter = Duration.ofSeconds(5);

    /**
     * Validates a lock or election name without contacting a server.
     *
     * @throws CliException if the name is invalid
     */
    static void checkName(String name) {
        String problem = ZPath.problem("/locks/" + name);
        if (problem != null) {
            throw new CliException(ExitCode.USAGE, "invalid lock or election name '" + name + "': " + problem);
        }
    }

    /**
     * Builds the client options.
     *
     * @throws IllegalArgumentException if an option is invalid
     * @throws CliException if a file is invalid
     */
    private ClientOptions client(Duration atMost) throws InterruptedException {
        // A long session timeout suggests a busy host, which may also be slow to connect.
        Duration connect =
                atMost.isZero() ? longer(session.dividedBy(2), CONNECT_DEFAULT) : longer(atMost, CONNECT_MIN);
        PortDiscovery.ClientPorts ports = PortDiscovery.clients(servers, tls, signIn, connect);
        servers = ports.servers();
        tls = ports.tls();
        ClientOptions.Builder options = ClientOptions.builder(servers)
                .environment(Map.of())
                .scope(scope.value())
                .sessionTimeout(session)
                .connectTimeout(connect);
        if (!atMost.isZero() && atMost.compareTo(options.build().requestTimeout()) < 0) {
            options.requestTimeout(atMost); // Otherwise retries during an outage would outlast --timeout.
        }
        if (application != null) {
            options.application(application);
        }
        signIn.addTo(options, tls, PortDiscovery.login(servers, tls, signIn));
        return options.build();
    }

    boolean usesTls() {
        return tls;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Returns the grace period after a loss, which must end before the servers can grant the lock again. */
    Duration killAfterLoss(LockClient client) {
        return onLost == OnLost.warn
                ? killAfter
                : shorter(killAfter, client.stopTime().orElse(Duration.ZERO));
    }

    /** Leaves a margin, because part of the session timeout may have elapsed when this process dies. */
    Duration killAfterDeath(LockClient client) {
        return shorter(killAfterLoss(client), session.dividedBy(3));
    }

    /**
     * Connects, and reports a slow connection or a session timeout that the server has clamped.
     *
     * @param atMost the connect timeout, or zero for the default
     * @throws LatchkeyException if none opens a session in time
     */
    LockClient connect(Duration atMost, Consumer<String> output) throws InterruptedException {
        if (onLost == OnLost.warn) {
            return connect(atMost, Duration.ZERO, output);
        }
        if (session.compareTo(SESSION_MIN_DEFAULT) < 0) {
            connect(atMost, Duration.ZERO, output).close(); // The stop time would hide the server's minimum.
        }
        return connect(atMost, longer(killAfter, STOP_MIN), output);
    }

    private LockClient connect(Duration atMost, Duration stopTime, Consumer<String> output)
            throws InterruptedException {
        LockClient client = open(client(atMost), stopTime, output);
        Duration granted = client.sessionTimeout().orElse(session);
        if (granted.toMillis() != session.toMillis()) {
            output.accept("--session " + exact(session) + " is outside the range that the server allows; using "
                    + exact(granted));
            session = granted;
        }
        return client;
    }

    static String exact(Duration time) {
        return time.toMillis() % 1_000 == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }

    private LockClient open(ClientOptions options, Duration stopTime, Consumer<String> output)
            throws InterruptedException {
        CompletableFuture<LockClient> client =
                LockClient.connectAsync(options, stopTime).toCompletableFuture();
        try {
            try {
                return client.get(
                        Math.min(options.connectTimeout().toMillis() / 2, SLOW_CONNECT_MS), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                output.accept("no response from " + servers + " yet; retrying for up to "
                        + DurationConverter.format(options.connectTimeout().toMillis()));
                return client.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof LatchkeyException known) {
                throw known;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Adds the scope to the variables of the command, so that its own locks are in the same scope. */
    Map<String, String> withScope(Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(variables);
        if (!scope.value().isEmpty()) {
            all.put("LATCHKEY_SCOPE", scope.value());
        }
        return all;
    }
}
