package io.latchkey.client;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.client.session.ConnectString;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.protocol.ClientVariables;
import io.latchkey.protocol.ScopeName;
import io.latchkey.protocol.ZPath;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Connection and behavior options of a client. Create them with {@link #builder}. Immutable.
 *
 * @param servers the server addresses and optional chroot
 * @param sessionTimeout the requested session timeout, which the server may clamp. Default: 10 seconds.
 * @param connectTimeout the timeout for establishing the first session. Default: 10 seconds.
 * @param requestTimeout the maximum time that a request waits for a connection. Default: 10 seconds.
 * @param lockRoot the parent znode of locks, including any {@linkplain Builder#scope scope}. Default: {@code /locks}.
 * @param electionRoot the parent znode of elections, including any scope. Default: {@code /elections}.
 * @param configRoot the parent znode of configuration. Default: {@code /config}.
 * @param stockProtocol whether to use only the standard ZooKeeper protocol, without Latchkey's extensions. Default:
 *     false.
 * @param owner the description of this client as a lock holder, or null for the default of {@link Builder#owner}
 * @param executor runs callbacks and completes futures. If null, the client starts daemon threads named {@code
 *     latchkey-callback-N} on demand: up to four platform threads, and virtual threads for a backlog.
 * @param loop the event loop to run on, or null to create one
 * @param clock the time source, which only tests override
 * @param tls the TLS context, or null for plaintext connections
 * @param signIn the credentials, or null to connect unauthenticated
 * @param application the application name shown in delivery status, or null to use the owner
 * @param labels the labels of this instance, such as its zone
 * @param snapshotDir the directory for local configuration snapshots, or null to disable them
 * @param failoverFile a file whose values override published configuration, or null for none
 * @param cipher decrypts values that start with {@code {cipher}}, or null to refuse them
 */
public record ClientOptions(
        ConnectString servers,
        Duration sessionTimeout,
        Duration connectTimeout,
        Duration requestTimeout,
        String lockRoot,
        String electionRoot,
        String configRoot,
        boolean stockProtocol,
        @Nullable String owner,
        @Nullable Executor executor,
        @Nullable NetworkLoop loop,
        MonotonicClock clock,
        @Nullable SSLContext tls,
        @Nullable SignIn signIn,
        @Nullable String application,
        Map<String, String> labels,
        @Nullable Path snapshotDir,
        @Nullable Path failoverFile,
        @Nullable ConfigCipher cipher) {
    private static final int LABELS_MAX = 20;
    private static final int LABEL_CHARACTERS_MAX = 200;

    public ClientOptions {
        labels = Map.copyOf(labels);
        if (labels.size() > LABELS_MAX) {
            throw new IllegalArgumentException(
                    "a client must not have more than " + LABELS_MAX + " labels, but has " + labels.size());
        }
        labels.forEach((name, value) -> {
            if (name.isBlank() || name.length() > LABEL_CHARACTERS_MAX || value.length() > LABEL_CHARACTERS_MAX) {
                throw new IllegalArgumentException(
                        "invalid label '" + name + "': the name must not be empty, and name and value must not exceed "
                                + LABEL_CHARACTERS_MAX + " characters");
            }
        });
    }

    /** Returns whether the lock root and the election root both end with this {@linkplain Builder#scope scope}. */
    public boolean hasScope(String scope) {
        return lockRoot.endsWith("/" + scope) && electionRoot.endsWith("/" + scope);
    }

    /**
     * Returns a builder with the default options.
     *
     * @param connectString {@code host:port[,host:port...][/chroot]}
     * @throws IllegalArgumentException if the connect string is malformed
     */
    public static Builder builder(String connectString) {
        return new Builder(ConnectString.parse(connectString));
    }

    /** Builder for {@link ClientOptions}. Not thread-safe. */
    public static final class Builder {
        private static final List<String> VARIABLES =
                List.of("LATCHKEY_SCOPE", "LATCHKEY_SNAPSHOT_DIR", "LATCHKEY_TOKEN", "LATCHKEY_TOKEN_FILE");
        private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
        private static final Duration SESSION_MIN = Duration.ofMillis(100);
        private static final Duration SESSION_MAX = Duration.ofHours(1);

        private final ConnectString servers;
        private Duration sessionTimeout = TEN_SECONDS;
        private Duration connectTimeout = TEN_SECONDS;
        private Duration requestTimeout = TEN_SECONDS;
        private String lockRoot = "/locks";
        private String electionRoot = "/elections";
        private String configRoot = "/config";
        private @Nullable String scope;
        private boolean stockProtocol;
        private @Nullable String owner;
        private @Nullable Executor executor;
        private @Nullable NetworkLoop loop;
        private MonotonicClock clock = MonotonicClock.system();
        private @Nullable SSLContext tls;
        private boolean mayHaveCertificate;
        private @Nullable SignIn signIn;
        private Map<String, String> environment = System.getenv();
        private @Nullable String application;
        private final Map<String, String> labels = new LinkedHashMap<>();
        private @Nullable Path snapshotDir;
        private @Nullable Path failoverFile;
        private @Nullable ConfigCipher cipher;

        private Builder(ConnectString servers) {
            this.servers = servers;
        }

        /**
         * Sets the session timeout, from 100 ms to 1 hour. If the servers receive no heartbeat for this long, they
         * release the client's locks. The server clamps the value to its configured range. Default: 10 seconds.
         */
        public Builder sessionTimeout(Duration timeout) {
            if (timeout.compareTo(SESSION_MIN) < 0 || timeout.compareTo(SESSION_MAX) > 0) {
                throw new IllegalArgumentException(
                        "the session timeout must be between 100 ms and 1 h, but is " + timeout);
            }
            this.sessionTimeout = timeout;
            return this;
        }

        /** Sets the timeout for establishing the first session. Default: 10 seconds. */
        public Builder connectTimeout(Duration timeout) {
            this.connectTimeout = positive(timeout);
            return this;
        }

        /** Sets the maximum time that a request waits for a connection. Default: 10 seconds. */
        public Builder requestTimeout(Duration timeout) {
            this.requestTimeout = positive(timeout);
            return this;
        }

        /**
         * Separates this client's locks, elections and other recipes from those of other scopes, such as other
         * environments. The scope is appended to {@link #lockRoot} and {@link #electionRoot}, so tools and permissions
         * see the lock {@code report} of the scope {@code prod} as {@code prod/report}. Names in this client's API,
         * including fencing tokens, omit it. Default: {@code LATCHKEY_SCOPE} in the {@link #environment}, or none.
         *
         * <p>Instances with different scopes do not exclude each other, so do not change it in a rolling deployment.
         *
         * @param scope up to 64 ASCII letters, digits, {@code .}, {@code _} or {@code -}, starting with a letter or
         *     digit; empty for none
         * @throws IllegalArgumentException if the scope is invalid
         */
        public Builder scope(String scope) {
            this.scope = ScopeName.require(scope);
            return this;
        }

        /** Sets the parent znode of locks. Default: {@code /locks}. */
        public Builder lockRoot(String path) {
            this.lockRoot = ZPath.require(path);
            return this;
        }

        /** Sets the parent znode of elections. Default: {@code /elections}. */
        public Builder electionRoot(String path) {
            this.electionRoot = ZPath.require(path);
            return this;
        }

        /** Sets the parent znode of configuration. Default: {@code /config}. */
        public Builder configRoot(String path) {
            this.configRoot = ZPath.require(path);
            return this;
        }

        /**
         * Restricts the client to the standard ZooKeeper protocol, for proxies that reject unknown requests. Lock
         * operations then require more round trips. Default: false.
         */
        public Builder stockProtocol(boolean only) {
            this.stockProtocol = only;
            return this;
        }

        /**
         * Sets the name of this instance, which is shown for locks and in the delivery status. Default:
         * {@code pid@host}; for locks, {@code application@host:pid} if the application is set.
         */
        public Builder owner(String text) {
            this.owner = text;
            return this;
        }

        /** Sets the application name, which is shown for locks, sessions and in the delivery status. Default: the owner. */
        public Builder application(String name) {
            this.application = name;
            return this;
        }

        /**
         * Adds a label to this instance, such as {@code label("zone", "a")}. Gray releases can target instances by
         * label.
         */
        public Builder label(String name, String value) {
            this.labels.put(name, value);
            return this;
        }

        /**
         * Stores a snapshot of each view in this directory, so that the application can start with its last known
         * values while no server is reachable; see {@link ConfigView#snapshotTime}. Processes can share the directory
         * only if they use the same cluster. Values are stored as published, so restrict access to the files. Default:
         * {@code LATCHKEY_SNAPSHOT_DIR} in the {@link #environment}, or none.
         *
         * <p>Only {@link ConfigClient#connect(ClientOptions)} and its asynchronous form can start from snapshots. A
         * {@link LockClient} always requires a server to connect.
         */
        public Builder snapshotDir(Path dir) {
            this.snapshotDir = dir;
            return this;
        }

        /**
         * Sets an emergency override file: UTF-8 properties with names such as {@code orders/pool.max}, which take
         * precedence over published values. The file is read when a view is opened and does not have to exist. See
         * {@link ConfigView#overridden}.
         */
        public Builder failoverFile(Path file) {
            this.failoverFile = file;
            return this;
        }

        /**
         * Sets the cipher for values that start with {@code {cipher}}, including values inside documents. Decrypted
         * values are never logged or stored in snapshots, and {@link ConfigView#getBytes} returns the ciphertext.
         * Without a cipher, a view refuses a release with such a value; see {@link ConfigCipher#PASSTHROUGH}.
         */
        public Builder cipher(ConfigCipher cipher) {
            this.cipher = cipher;
            return this;
        }

        /**
         * Sets the executor that runs callbacks and completes futures. It should not reject tasks. The client does not
         * shut it down.
         */
        public Builder executor(Executor executor) {
            this.executor = executor;
            return this;
        }

        /** Sets the event loop that the client runs on. By default, the client creates its own. */
        public Builder loop(NetworkLoop loop) {
            this.loop = loop;
            return this;
        }

        /** Sets the time source, for tests. */
        public Builder clock(MonotonicClock clock) {
            this.clock = clock;
            return this;
        }

        /**
         * Enables TLS and verifies servers against the JVM truststore. The connect string must use the TLS port ({@code
         * client.tlsPort}, or {@code secureClientPort} in ZooKeeper).
         */
        public Builder tls() {
            try {
                SSLContext context = SSLContext.getDefault();
                boolean replaced = !context.getProtocol().equals("Default");
                return useTls(context, replaced || System.getProperty("javax.net.ssl.keyStore") != null);
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("TLS is not available in this JVM", e);
            }
        }

        /**
         * Enables TLS and verifies servers against the given CA certificates.
         *
         * @param authorities a file with CA certificates, usually in PEM format
         * @throws IllegalArgumentException if the file contains no certificate
         */
        public Builder tls(Path authorities) {
            return useTls(SslContextFactory.trusting(authorities), false);
        }

        /**
         * Enables mutual TLS and authenticates as the user named in the client certificate. The servers must trust the
         * CA that issued it.
         *
         * @param authorities the CA certificates for verifying servers, in PEM format
         * @param certificate the client certificate in PEM format; new connections pick up changes to the file
         * @param key the unencrypted private key in PEM format
         * @throws IllegalArgumentException if a file is missing or invalid
         */
        public Builder tls(Path authorities, Path certificate, Path key) {
            return tls(SslContextFactory.trusting(authorities, new KeyStoreSource(certificate, key, null)));
        }

        /**
         * Enables mutual TLS like {@link #tls(Path, Path, Path)}, with a password-protected key.
         *
         * @param certificate the client certificate in PEM format, or a PKCS#12 or JKS keystore that also contains the
         *     key
         * @param key the private key in PEM format, or the same file as {@code certificate} if that contains both
         * @param password the password of the key
         * @throws IllegalArgumentException if a file is missing or invalid
         */
        public Builder tls(Path authorities, Path certificate, Path key, String password) {
            return tls(SslContextFactory.trusting(authorities, new KeyStoreSource(certificate, key, password)));
        }

        /** Enables TLS with the given context. If the context has a client certificate, the client presents it. */
        public Builder tls(SSLContext context) {
            return useTls(context, true);
        }

        private Builder useTls(SSLContext context, boolean mayHaveCertificate) {
            this.tls = context;
            this.mayHaveCertificate = mayHaveCertificate;
            return this;
        }

        /** Authenticates with an access token. */
        public Builder token(String token) {
            this.signIn = SignIn.token(token);
            return this;
        }

        /**
         * Authenticates with the access token in a file, which the client reads again every second. After {@code
         * latchkey tokens rotate}, the client moves to the new secret and keeps its session and locks. A different token
         * applies from the next session. While the file is missing, incomplete or rejected by the servers, the client
         * keeps its current token.
         *
         * @throws IllegalArgumentException if the file cannot be read now or does not contain an access token
         */
        public Builder tokenFile(Path file) {
            this.signIn = SignIn.tokenFile(file);
            return this;
        }

        /**
         * Authenticates like {@link #tokenFile}, with the access token from a thread-safe supplier. Each client calls it
         * every second on a dedicated thread, so cache a token that is expensive to fetch. While the supplier blocks or
         * throws, the client keeps its current token. The first token must arrive within the connect timeout.
         */
        public Builder tokenSupplier(Supplier<String> supplier) {
            this.signIn = SignIn.tokenSupplier(supplier);
            return this;
        }

        /**
         * Sets the variables in which a client without credentials looks for {@code LATCHKEY_TOKEN}, then {@code
         * LATCHKEY_TOKEN_FILE}. They do not apply with a client certificate, a custom TLS context or the standard
         * ZooKeeper protocol. {@code LATCHKEY_SCOPE} is the default {@link #scope} of any client, and {@code
         * LATCHKEY_SNAPSHOT_DIR} the default {@link #snapshotDir}. Pass an empty map to ignore all of them.
         * Default: the environment of the process.
         */
        public Builder environment(Map<String, String> variables) {
            this.environment = Map.copyOf(variables);
            return this;
        }

        /** Authenticates with a user name and password. */
        public Builder credentials(String user, String password) {
            this.signIn = SignIn.password(user, password);
            return this;
        }

        /** Authenticates with ZooKeeper's {@code digest} scheme, as a user named in ACLs or as the super user. */
        public Builder digest(String user, String password) {
            this.signIn = SignIn.digest(user, password);
            return this;
        }

        /**
         * Builds the options.
         *
         * @throws IllegalArgumentException if a variable of the {@link #environment} applies and is unusable, or is
         *     misspelled
         */
        public ClientOptions build() {
            ClientVariables.rejectMisspelled(environment.keySet(), VARIABLES);
            String snapshots = environment.getOrDefault("LATCHKEY_SNAPSHOT_DIR", "");
            String chosen = scope != null ? scope : ScopeName.require(environment.getOrDefault("LATCHKEY_SCOPE", ""));
            String suffix = chosen.isEmpty() ? "" : "/" + chosen;
            return new ClientOptions(
                    servers,
                    sessionTimeout,
                    connectTimeout,
                    requestTimeout,
                    lockRoot + suffix,
                    electionRoot + suffix,
                    configRoot,
                    stockProtocol,
                    owner,
                    executor,
                    loop,
                    clock,
                    tls,
                    signIn != null || mayHaveCertificate || stockProtocol
                            ? signIn
                            : SignIn.fromEnvironment(environment),
                    application,
                    labels,
                    snapshotDir != null || snapshots.isBlank() ? snapshotDir : Path.of(snapshots),
                    failoverFile,
                    cipher);
        }

        private static Duration positive(Duration timeout) {
            if (timeout.isNegative() || timeout.isZero()) {
                throw new IllegalArgumentException("the timeout must be positive, but is " + timeout);
            }
            return timeout;
        }
    }
}
