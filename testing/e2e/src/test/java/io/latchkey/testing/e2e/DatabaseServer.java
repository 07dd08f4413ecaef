package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A throwaway PostgreSQL or MariaDB server on loopback. */
record DatabaseServer(Program process, String url) implements AutoCloseable {
    private static final String USER = System.getProperty("user.name");
    private static final int UNPRIVILEGED_ID = 65534;

    /** @param dir a directory whose parent all users can traverse */
    static DatabaseServer postgreSql(Path dir) throws IOException, InterruptedException {
        Path postgres = Tools.require("postgres").toRealPath();
        String data = dir.resolve("data").toString();
        try (Program init = startUnprivileged(
                dir, postgres.resolveSibling("initdb"), "--auth=trust", "--username=test", "--no-sync", data)) {
            assertThat(init.awaitExit()).as(init.output()).isZero();
        }
        int port = Ports.free();
        Program server = startUnprivileged(
                dir,
                postgres,
                "-D",
                data,
                "--listen-addresses=127.0.0.1",
                "--port=" + port,
                "--unix-socket-directories=",
                "--fsync=off");
        return ready(
                server, "ready to accept connections", "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test");
    }

    /** Neither server runs as root. */
    private static Program startUnprivileged(Path dir, Path program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (USER.equals("root")) {
            Files.setAttribute(dir, "unix:uid", UNPRIVILEGED_ID);
            command.add(Tools.require("setpriv").toString());
            command.addAll(List.of("--reuid=" + UNPRIVILEGED_ID, "--regid=" + UNPRIVILEGED_ID, "--clear-groups"));
        }
        command.add(program.toString());
        command.addAll(List.of(arguments));
        return Program.start(dir.resolve(program.getFileName() + ".log"), command, Map.of());
    }

    /** Starts without system tables, and therefore without accounts. */
    static DatabaseServer mariaDb(Path dir) throws IOException {
        int port = Ports.free();
        Program server = startUnprivileged(
                dir,
                Tools.require("mariadbd"),
                "--no-defaults",
                "--datadir=" + dir,
                "--socket=" + dir.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--skip-grant-tables",
                "--innodb-flush-log-at-trx-commit=0");
        return ready(
                server,
                "ready for connections",
                "jdbc:mariadb://127.0.0.1:" + port + "/shop?createDatabaseIfNotExist=true&sslMode=disable");
    }

    private static DatabaseServer ready(Program server, String message, String url) {
        try {
            server.awaitOutput(message);
            return new DatabaseServer(server, url);
        } catch (AssertionError e) {
            server.close();
            throw e;
        }
    }

    /** @param settings driver settings, such as {@code a=1&b=2} */
    Connection connect(String settings) throws SQLException {
        return DriverManager.getConnection(url + "&" + settings);
    }

    /** Shuts down cleanly, because a killed PostgreSQL server leaks its shared memory. */
    @Override
    public void close() throws IOException, InterruptedException {
        try (process) {
            process.terminate();
            process.awaitExit();
        }
    }
}
