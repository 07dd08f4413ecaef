package io.latchkey.bench;

import io.latchkey.client.internal.session.SslContextFactory;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The servers of the growth benchmark, with every adapter. All clients use the first server, so that a fan-out is not
 * divided among them.
 *
 * @param repository contains the Python and Node.js clients
 */
record GrowthCluster(ServerProcessLauncher launcher, Deployment deployment, Path repository) implements AutoCloseable {
    private static final List<String> ADAPTERS = List.of("--http-adapters", "spring-cloud-config,apollo,nacos");

    /** No case uses gRPC with TLS, and its default port, the HTTP port plus 1000, may be in use. */
    private static final List<String> ADAPTERS_WITH_ANY_GRPC_PORT =
            List.of(ADAPTERS.getFirst(), ADAPTERS.getLast(), "--http-nacos-grpc-port", "0");

    static GrowthCluster start(ServerProcessLauncher launcher, GrowthCommand.Cluster kind, Path repository)
            throws IOException, InterruptedException {
        if (kind != GrowthCommand.Cluster.TLS) {
            List<String> flags = new ArrayList<>(AdminApi.FLAGS);
            flags.addAll(ADAPTERS);
            BenchEnsemble servers =
                    launcher.startLatchkey(kind.name(), kind == GrowthCommand.Cluster.ONE ? 1 : 3, flags);
            GrowthCluster cluster = new GrowthCluster(launcher, new Deployment(servers, null, null), repository);
            new AdminApi(cluster.url()).send("GET", "namespaces", ""); // Waits for the HTTP port.
            return cluster;
        }
        Certificates tls = Certificates.create(launcher.dir(), false);
        BenchEnsemble servers = Deployment.securedLatchkey(launcher, kind.name(), tls, ADAPTERS_WITH_ANY_GRPC_PORT)
                .servers();
        HttpClient https = HttpClient.newBuilder()
                .sslContext(SslContextFactory.trusting(tls.ca()))
                .build();
        String created = new AdminApi(ZooServers.httpUrl(servers.processes().getFirst()), https)
                .send("POST", "access/tokens", "{\"name\": \"growth\", \"roles\": [\"admin\"]}");
        return new GrowthCluster(
                launcher, new Deployment(servers, tls.ca(), new JsonObject(created).getString("token")), repository);
    }

    List<ServerProcess> first() {
        return deployment.servers().processes().subList(0, 1);
    }

    String url() throws IOException {
        return ZooServers.httpUrl(first().getFirst());
    }

    /** Returns the address of the client port. */
    String address() throws IOException {
        return "127.0.0.1:" + deployment.address(first().getFirst()).getPort();
    }

    /** Returns a client with its own connections. */
    GrowthHttp http() throws IOException {
        return GrowthHttp.of(url(), deployment.ca(), deployment.token());
    }

    /** Replaces Latchkey's variables in the environment of a process with those that select this cluster. */
    void selectIn(Map<String, String> environment) throws IOException {
        environment.keySet().removeIf(name -> name.startsWith("LATCHKEY_"));
        environment.put("LATCHKEY_API", url());
        if (deployment.ca() != null) {
            environment.put("LATCHKEY_CA", deployment.ca().toString());
            environment.put("LATCHKEY_TOKEN", deployment.token());
        }
    }

    @Override
    public void close() {
        deployment.close();
    }
}
