package io.latchkey.bench;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.internal.session.SslContextFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.apache.curator.framework.AuthInfo;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * Three servers with default timeouts, and what their clients need to connect. With TLS, the plaintext client port
 * serves only this tool's status requests.
 *
 * @param ca the CA certificate, or null without TLS
 * @param token an access token that is limited to the benchmark's keys and locks, or null without users
 */
record Deployment(
        BenchEnsemble servers, @Nullable Path ca, @Nullable String token) implements AutoCloseable {
    private static final int SERVERS = 3;
    private static final int RETRY_MS = 100;
    private static final int RETRIES = 10;

    static Deployment openLatchkey(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        ZooServers kind = new ZooServers(launcher.latchkey(AdminApi.FLAGS), BenchEnsemble.Timing.LATCHKEY_DEFAULT);
        return new Deployment(launcher.start("latchkey", kind, "open", SERVERS), null, null);
    }

    /** Starts Latchkey with TLS on every port, a peer secret, required authentication and the audit log. */
    static Deployment securedLatchkey(ServerProcessLauncher launcher, String name, Certificates tls)
            throws IOException, InterruptedException {
        return securedLatchkey(launcher, name, tls, List.of());
    }

    static Deployment securedLatchkey(
            ServerProcessLauncher launcher, String name, Certificates tls, List<String> moreFlags)
            throws IOException, InterruptedException {
        List<String> flags = new ArrayList<>(AdminApi.FLAGS);
        flags.addAll(moreFlags);
        flags.addAll(ServerProcessLauncher.SECRET_FLAGS);
        flags.addAll(List.of(
                "--client-sign-in-required", "true", "--peers-tls-ca", tls.ca().toString()));
        for (String port : List.of("client", "http", "peers")) {
            flags.addAll(List.of("--" + port + "-tls-certificate", tls.server().toString()));
        }
        ZooServers kind = new ZooServers(launcher.latchkey(flags), BenchEnsemble.Timing.LATCHKEY_DEFAULT, true);
        BenchEnsemble servers = launcher.start(name, kind, name, SERVERS);
        HttpClient https = HttpClient.newBuilder()
                .sslContext(SslContextFactory.trusting(tls.ca()))
                .build();
        AdminApi api = new AdminApi(ZooServers.httpUrl(servers.awaitLeader()), https);
        api.createFirstUser();
        return new Deployment(servers, tls.ca(), api.createToken(ConfigSubscriber.NAMESPACE));
    }

    /** @param kind the name of a transport, as for {@link ServerProcessLauncher#start} */
    static Deployment openZooKeeper(ServerProcessLauncher launcher, String kind)
            throws IOException, InterruptedException {
        return new Deployment(launcher.start(kind, "open", SERVERS), null, null);
    }

    /** Starts ZooKeeper with TLS but without authentication. It uses BoringSSL for clients, and the JDK for peers. */
    static Deployment zooKeeperWithTls(ServerProcessLauncher launcher, Certificates tls, BenchEnsemble.Timing timing)
            throws IOException, InterruptedException {
        String name = "zookeeper-tls";
        List<String> command = launcher.withJavaOptions(List.of(
                        ServerProcessLauncher.NETTY_OPTION,
                        "-Dzookeeper.ssl.sslProvider=OPENSSL",
                        "-Dzookeeper.ssl.keyStore.location=" + tls.server(),
                        "-Dzookeeper.ssl.trustStore.location=" + tls.ca(),
                        "-Dzookeeper.ssl.quorum.keyStore.location=" + tls.server(),
                        "-Dzookeeper.ssl.quorum.trustStore.location=" + tls.ca()))
                .zooKeeper();
        ZooServers kind = new ZooServers(command, timing, true);
        return new Deployment(launcher.start(name, kind, name, SERVERS), tls.ca(), null);
    }

    boolean isZooKeeper() {
        return servers.name().startsWith("zookeeper");
    }

    InetSocketAddress address(ServerProcess server) throws IOException {
        return ca == null
                ? server.address
                : new InetSocketAddress(server.address.getAddress(), ZooServers.tlsPort(server));
    }

    private String connectString(List<ServerProcess> targets) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (ServerProcess server : targets) {
            addresses.add("127.0.0.1:" + address(server).getPort());
        }
        return String.join(",", addresses);
    }

    /** Returns default options with a new TLS context, because separate applications share no TLS sessions. */
    ClientOptions.Builder clientOptions(List<ServerProcess> targets) throws IOException {
        ClientOptions.Builder options =
                ClientOptions.builder(connectString(targets)).environment(Map.of());
        return ca == null || token == null ? options : options.tls(ca).token(token);
    }

    /** Returns default options for a secured cluster. */
    ClientOptions.Builder clientOptions(List<ServerProcess> targets, SSLContext tls) throws IOException {
        return ClientOptions.builder(connectString(targets))
                .environment(Map.of())
                .tls(tls)
                .token(Objects.requireNonNull(token));
    }

    CuratorFramework connectCurator(List<ServerProcess> targets) throws IOException, InterruptedException {
        ZKClientConfig config = new ZKClientConfig();
        if (ca != null) {
            config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
            config.setProperty(
                    ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
            config.setProperty("zookeeper.ssl.sslProvider", "OPENSSL");
            config.setProperty("zookeeper.ssl.trustStore.location", ca.toString());
        }
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(connectString(targets))
                .retryPolicy(new ExponentialBackoffRetry(RETRY_MS, RETRIES))
                .zkClientConfig(config)
                .authorization(
                        token == null
                                ? List.of()
                                : List.of(new AuthInfo("digest", AdminApi.USER.getBytes(StandardCharsets.UTF_8))))
                .ensembleTracker(false)
                .build();
        client.start();
        if (!client.blockUntilConnected(1, TimeUnit.MINUTES)) {
            client.close();
            throw new IOException("Curator cannot connect to " + servers.name());
        }
        return client;
    }

    @Override
    public void close() {
        servers.close();
    }
}
