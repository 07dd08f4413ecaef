package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Ports;
import io.latchkey.server.api.cluster.ClusterInfo;
import io.latchkey.server.api.cluster.ServerRole;
import io.latchkey.server.http.support.JsonEncoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code status} queries each server listed in {@code --api}. */
class StatusTest {
    private static HttpServer stubServer(int id, String role, int epoch, int leader) throws IOException {
        return stubServer(id, role, epoch, leader, 69);
    }

    private static HttpServer stubServer(int id, String role, int epoch, int leader, int httpConnections)
            throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        ClusterInfo.Capacity room = new ClusterInfo.Capacity(
                512_000_000, 0, 100, 0, 100, httpConnections, 100, 0, 100, 0, 100, Map.of("data", 100L));
        byte[] response = JsonEncoder.encode(new ClusterInfo(
                        true,
                        id,
                        ServerRole.valueOf(role),
                        leader,
                        epoch,
                        "0",
                        "0",
                        "0",
                        0,
                        0,
                        false,
                        false,
                        0,
                        0,
                        null,
                        List.of(),
                        List.of(),
                        0,
                        0,
                        0,
                        room,
                        1,
                        1,
                        0,
                        List.of()))
                .getBytes();
        server.createContext("/api/v1/cluster", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
            exchange.close();
        });
        server.start();
        return server;
    }

    @Test
    void status_shows_one_leader_when_an_election_falls_between_two_responses() throws IOException {
        HttpServer before = stubServer(1, "LEADING", 5, 1);
        HttpServer after = stubServer(2, "LEADING", 6, 2);
        try {
            String both = "127.0.0.1:" + before.getAddress().getPort() + ",127.0.0.1:"
                    + after.getAddress().getPort();
            List<String> lines =
                    CliRun.of("status", "--api", both).out().lines().toList();
            assertThat(lines.get(1)).contains("former leader");
            assertThat(lines.get(2)).contains("leader").doesNotContain("former");
        } finally {
            before.stop(0);
            after.stop(0);
        }
    }

    @Test
    void status_mentions_a_limit_only_when_it_is_nearly_reached() throws IOException {
        HttpServer roomy = stubServer(1, "LEADING", 5, 1);
        HttpServer busy = stubServer(2, "FOLLOWING", 5, 1, 70);
        try {
            String both = "127.0.0.1:" + roomy.getAddress().getPort() + ",127.0.0.1:"
                    + busy.getAddress().getPort();
            assertThat(CliRun.of("status", "--api", both).out())
                    .contains("512 MB")
                    .containsOnlyOnce(" of 100 ")
                    .contains("WARNING: server 2: 70 of 100 HTTP connections")
                    .doesNotContain("budget");
        } finally {
            roomy.stop(0);
            busy.stop(0);
        }
    }

    @Test
    void status_prints_one_row_per_server_and_reports_an_unreachable_one() throws IOException {
        HttpServer first = stubServer(1, "LEADING", 5, 1);
        HttpServer second = stubServer(2, "FOLLOWING", 5, 1);
        try {
            String both = "127.0.0.1:" + first.getAddress().getPort() + ",127.0.0.1:"
                    + second.getAddress().getPort();
            CliRun all = CliRun.of("status", "--api", both);
            assertThat(all.exitCode()).isEqualTo(ExitCode.OK);
            List<String> lines = all.out().lines().toList();
            assertThat(lines.get(3)).isEmpty();
            assertThat(lines.get(1)).startsWith("1 ").contains("leader", "yes");
            assertThat(lines.get(2)).startsWith("2 ").contains("follower", "yes");

            String unreachable = "127.0.0.1:" + Ports.free();
            CliRun one = CliRun.of("status", "--api", both + "," + unreachable);
            assertThat(one.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
            assertThat(one.out().lines().toList().get(3)).contains(unreachable, "unreachable", "NO");
            assertThat(one.err())
                    .contains("cannot connect to http://" + unreachable)
                    .doesNotContain("latchkey dev");

            first.createContext("/wrong", exchange -> {
                byte[] problem =
                        "{\"type\": \"urn:latchkey:problem:not-found\", \"title\": \"\", \"status\": 404, \"detail\": \"\"}"
                                .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(404, problem.length);
                exchange.getResponseBody().write(problem);
                exchange.close();
            });
            String path = both.split(",")[0] + "/wrong";
            CliRun wrong = CliRun.of("status", "--api", path);
            assertThat(wrong.out().lines().toList().get(1)).contains("unknown").doesNotContain("NO");
            assertThat(wrong.err()).contains("no Latchkey API found at http://" + path + "; ", "without a path");
        } finally {
            first.stop(0);
            second.stop(0);
        }
    }
}
