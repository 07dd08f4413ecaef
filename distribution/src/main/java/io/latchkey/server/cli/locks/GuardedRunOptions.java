package io.latchkey.server.cli.locks;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.cli.command.ApiClient;
import io.latchkey.server.cli.command.CliFailure;
import io.latchkey.server.cli.command.DurationText;
import io.latchkey.server.cli.command.ExitCode;
import io.latchkey.server.cli.command.OtherPort;
import io.latchkey.server.cli.command.SignInOptions;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a command that holds something which may be lost: a lock, or a leadership. */
final class GuardedRunOptions {
    private static final Duration CONNECT_MIN = Duration.ofSeconds(5);
    /** How the client names a refusal of the server. */
    private static final String NOT_ALLOWED = "NO_AUTH";

    private static final String READ_ONLY = "READ_ONLY";

    /** After how long people want to know what a command waits for. */
    private static final int PATIENCE_MS = 2_500;

    private static final String REFUSED = "the sign-in was refused";
    private static final String NO_TLS = "no connection by TLS";

    /** What to do when it is lost. */
    enum OnLost {
        /** End the command. */
        stop,
        /** Say so and let it run. */
        warn
    }

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT[,...]",
            defaultValue = "localhost:2181",
            description = "Client ports of the nodes. Default: $$LATCHKEY_SERVER, else those of the servers in"
                    + " $$LATCHKEY_API, else localhost:2181.")
    private String servers = "localhost:2181";

    @Option(
            names = "--tls",
            description = "Connect by TLS; give the port for TLS in --server. --ca and --cert include it. Default:"
                    + " $$LATCHKEY_TLS.")
    private boolean tls;

    @Mixin
    private final SignInOptions signIn = new SignInOptions.Usual();

    @Option(
            names = "--session",
            paramLabel = "TIME",
            converter = DurationText.class,
            defaultValue = "10s",
            description = "After how long without a sign of life others take over. Default: ${DEFAULT-VALUE}.")
    private Duration session = Duration.ofSeconds(10);

    @Option(
            names = "--on-lost",
            paramLabel = "WHAT",
            defaultValue = "stop",
            description = "When it is lost: stop the command, or only warn. Default: ${DEFAULT-VALUE}.")
    OnLost onLost = OnLost.stop;

    @Option(
            names = "--kill-after",
            paramLabel = "TIME",
            converter = DurationText.class,
            defaultValue = "5s",
            description = "How long a command may take to end before it is killed. Default: ${DEFAULT-VALUE}.")
    Duration killAfter = Duration.ofSeconds(5);

    /**
     * Checks the name of a lock or an election, before a server is asked.
     *
     * @throws CliFailure if this can't be such a name
     */
    static void checkName(String name) {
        String problem = ZPath.problem("/locks/" + name);
        if (problem != null) {
            throw new CliFailure(ExitCode.USAGE, "'" + name + "' can't name a lock or an election: " + problem);
        }
    }

    /**
     * How to connect.
     *
     * @throws IllegalArgumentException if an option is wrong
     * @throws CliFailure if a file is wrong
     */
    private ClientOptions client(Duration atMost) throws InterruptedException {
        // somebody who allows long silences has a busy machine, which may also take long to connect
        Duration half = session.dividedBy(2);
        Duration connect = Stream.of(half, CONNECT_MIN, atMost)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        OtherPort.Clients ports = OtherPort.clients(servers, tls, signIn, connect);
        servers = ports.servers();
        tls = ports.tls();
        ClientOptions.Builder options =
                ClientOptions.builder(servers).sessionTimeout(session).connectTimeout(connect);
        if (!atMost.isZero() && atMost.compareTo(options.build().requestTimeout()) < 0) {
            options.requestTimeout(atMost); // otherwise retries during an outage would outlast --timeout
        }
        signIn.addTo(options, tls, OtherPort.login(servers, tls, signIn));
        return options.build();
    }

    /** For a client that can't connect, or has lost its connection; says what to do. */
    static CliFailure unavailable(Throwable cause) {
        String why = String.valueOf(cause.getMessage());
        if (why.contains(NOT_ALLOWED)) {
            return notGranted(cause);
        }
        if (why.contains(REFUSED)) {
            return new CliFailure(why.substring(0, why.indexOf(REFUSED)) + REFUSED
                    + ": the token is unknown, revoked or expired, or name or password are wrong; sign in by"
                    + " --token-file FILE, --user NAME or latchkey login");
        }
        if (why.contains(ApiClient.REFUSED)) {
            return new CliFailure(ExitCode.UNAVAILABLE, why + ApiClient.refusedBy("client.tlsAuthority"));
        }
        String advice = why.contains(NO_TLS)
                ? ApiClient.whatHelps(why)
                : why.contains("unknown host")
                        ? "; check the name given by --server"
                        : "; give the address of a server with --server, or start one to try it: bin/latchkey dev";
        return new CliFailure(ExitCode.UNAVAILABLE, why + advice);
    }

    /** For a lock that could not be had, although there are servers. */
    static CliFailure notGranted(Throwable cause) {
        String why = String.valueOf(cause.getMessage());
        String advice = why.contains(NOT_ALLOWED)
                ? refusal()
                : why.contains(READ_ONLY)
                        ? ": its disk is nearly full, so it takes no writes; free space there, or name another by --server"
                        : "";
        return new CliFailure(ExitCode.NOT_GRANTED, why + advice);
    }

    private static String refusal() {
        return ": your roles do not allow it, or you have not signed in (--token-file, --user or latchkey login);"
                + " latchkey access explain WHO lock NAME tells why";
    }

    /** The servers give the lock away when the session is over, of which a part may have passed already. */
    Duration killAfterDeath() {
        Duration part = session.dividedBy(3);
        return killAfter.compareTo(part) < 0 ? killAfter : part;
    }

    /**
     * Connects. If that takes longer than usual, people are told.
     *
     * @param atMost how long to look for a server, if that is longer than usual
     * @throws LatchkeyException if none opens a session in time
     */
    LockClient connect(Duration atMost, Consumer<String> say) throws InterruptedException {
        ClientOptions options = client(atMost);
        CompletableFuture<LockClient> client = LockClient.connectAsync(options).toCompletableFuture();
        try {
            try {
                return client.get(
                        Math.min(options.connectTimeout().toMillis() / 2, PATIENCE_MS), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                say.accept("no server of " + servers + " has answered yet; looking for one until "
                        + DurationText.of(options.connectTimeout().toMillis()) + " are over");
                return client.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof LatchkeyException known) {
                throw known;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
