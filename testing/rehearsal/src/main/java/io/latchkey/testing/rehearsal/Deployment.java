package io.latchkey.testing.rehearsal;

import io.latchkey.testing.faults.cluster.Processes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The cluster of the production guide, on loopback, and the operator's shell. Server N has its files in {@code
 * server-N}, and a dedicated file system in {@code server-N/disk}.
 */
final class Deployment implements Closeable {
    static final List<Integer> SERVERS = List.of(1, 2, 3);

    private static final long TIMEOUT_SECONDS = 120;

    final Path directory;
    final Topology topology = new Topology();

    private final Transcript transcript;
    private final Map<Integer, Process> processes = new HashMap<>();
    private final String init;
    private Build build;
    private int renewals;

    /** @param latest writes the settings and certificates, also for an earlier release */
    Deployment(Build build, Build latest, Path directory, Transcript transcript) {
        this.build = build;
        this.init = "'" + latest.archive() + "/bin/latchkey' init ";
        this.directory = directory;
        this.transcript = transcript;
    }

    /** Starts the cluster and signs in. */
    void create() throws IOException, InterruptedException {
        run(init + topology.hosts() + " && cp cluster/ca.crt .");
        for (int id : SERVERS) {
            run("""
                    mkdir -p server-%1$d/disk && mount -t tmpfs -o size=1500m tmpfs server-%1$d/disk
                    install -m 0600 cluster/%2$s/* server-%1$d/""".formatted(id, topology.hostDirectory(id)));
            String written = "/cluster/" + topology.hostDirectory(id);
            Files.writeString(
                    config(id),
                    Files.readString(config(id))
                            .replace(written + "/data", "/server-" + id + "/disk/data")
                            .replace(written, "/server-" + id)
                            .replace("address: " + Topology.RELAY_HOST, "address: 127.0.0.1")
                            // The default costs seconds per sign-in without the optimizing compiler.
                            .replace("\nhttp:\n", "\nhttp:\n  proxies: [127.0.0.1]\n  passwordRounds: 10000\n"));
        }
        start(SERVERS);
        startBalancer();
        run("latchkey login --user admin --password-file cluster/admin.password");
    }

    private void startBalancer() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("haproxy.cfg"), topology.balancerConfig());
        run("cat server-1/server.crt server-1/server.key >balancer.pem && haproxy -c -f haproxy.cfg");
        process(List.of("haproxy", "-db", "-f", "haproxy.cfg"))
                .redirectOutput(directory.resolve("haproxy.log").toFile())
                .start();
        until("curl -fs --cacert ca.crt " + topology.urls(Route.BALANCED) + "/readyz");
    }

    void installRenewedCertificates() throws IOException, InterruptedException {
        run(init + "--renew " + topology.hosts());
        renewals++;
        for (int id : SERVERS) {
            run("install -m 0600 cluster/renewal_%d/%s/* server-%d/"
                    .formatted(renewals, topology.hostDirectory(id), id));
        }
    }

    Build build() {
        return build;
    }

    /** Selects the version of the processes that start from now on. */
    void install(Build version) {
        build = version;
    }

    /** Starts those of the servers that are not running, and waits until all of them are ready. */
    void start(List<Integer> ids) throws IOException, InterruptedException {
        launch(ids);
        for (int id : ids) {
            until("curl -fs --cacert ca.crt " + url(id) + "/readyz");
        }
    }

    /** Like {@link #start}, but does not wait. */
    void launch(List<Integer> ids) throws IOException {
        for (int id : ids) {
            Process running = processes.get(id);
            if (running == null || !running.isAlive()) {
                transcript.note("starting server " + id);
                processes.put(
                        id, build.servers().startServer(config(id), config(id).resolveSibling("server.log")));
            }
        }
    }

    /** Stops a server with SIGTERM, or with SIGKILL. */
    void stop(int id, boolean kill) throws IOException, InterruptedException {
        transcript.note((kill ? "killing" : "stopping") + " server " + id);
        Process process = processes.remove(id);
        if (process == null || !process.isAlive()) {
            throw new IOException("server " + id + " had already exited");
        }
        terminate(process, kill, "server " + id);
    }

    /** Unlike {@link Process#destroy}, this leaves the streams of the process open. */
    static void terminate(Process process, boolean kill, String name) throws IOException, InterruptedException {
        if (kill) {
            process.toHandle().destroyForcibly();
        } else {
            process.toHandle().destroy();
        }
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException(name + " did not stop within " + TIMEOUT_SECONDS + " s");
        }
    }

    /** Runs shell commands as the signed-in administrator and returns their output. Fails if one of them does. */
    String run(String script) throws IOException, InterruptedException {
        transcript.note("$ " + script);
        Path output = directory.resolve("command.log");
        ProcessBuilder builder = process(List.of("sh", "-ec", script)).redirectOutput(output.toFile());
        builder.environment().put("LATCHKEY_LOGIN_FILE", directory + "/logins.json");
        builder.environment().merge("PATH", build.archive() + "/bin", (path, bin) -> bin + ":" + path);
        Process shell = builder.start();
        shell.getOutputStream().close();
        boolean ended = shell.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        String text = Files.readString(output).strip();
        transcript.note(text);
        if (!ended || shell.exitValue() != 0) {
            throw new IOException("'" + script + (ended ? "' failed: " : "' timed out: ") + text);
        }
        return text;
    }

    /** Repeats a shell command until it succeeds. */
    void until(String command) throws IOException, InterruptedException {
        run("until " + command + "; do sleep 0.2; done");
    }

    /** Returns a process whose environment selects this cluster, without any credential. */
    ProcessBuilder process(List<String> command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("LATCHKEY_"));
        builder.environment().put("LATCHKEY_API", topology.urls(Route.DIRECT));
        builder.environment().put("LATCHKEY_CA", directory + "/ca.crt");
        return builder;
    }

    String url(int id) {
        return "https://localhost:" + topology.httpPort(id);
    }

    private Path config(int id) {
        return directory.resolve("server-" + id).resolve("latchkey.yaml");
    }

    /** Kills every process of the run, including the applications, and discards the disks. */
    @Override
    public void close() throws IOException {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        topology.close();
        Processes.awaitExit(
                process(List.of("sh", "-c", "umount --lazy server-*/disk")).start());
    }
}
