package io.latchkey.samples;

import io.latchkey.client.JdbcFence;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import org.h2.tools.Server;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows what a fencing token prevents and a lock alone cannot. A holder is paused just before it writes (with SIGSTOP,
 * simulating a long GC pause), loses the lock to another process, resumes and writes. The database rejects the write.
 */
@Command(
        name = "fence",
        description = "Show how a database rejects a write from a paused process that lost its lock.",
        footer = {
            "  latchkey-sample fence     runs slightly longer than the session timeout.",
            "  Requires Linux or macOS, because it pauses a process with SIGSTOP."
        })
final class FenceSample extends SampleCommand {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/account",
            description = "Lock name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Override
    public Integer call() throws Exception {
        // The database runs in this process, so that pausing a worker does not pause it.
        Server database =
                Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
        String url = "jdbc:h2:tcp://localhost:" + database.getPort() + "/mem:bank;DB_CLOSE_DELAY=-1";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            new JdbcFence().createTable(connection);
            statement.execute("CREATE TABLE account (id INT PRIMARY KEY, balance INT, written_by VARCHAR(10))");
            statement.execute("INSERT INTO account VALUES (1, 100, 'initial')");
            runScenario(List.of(url, servers, String.valueOf(session.toSeconds()), name));
            try (ResultSet row = statement.executeQuery("SELECT balance, written_by FROM account")) {
                row.next();
                System.out.println("the balance is " + row.getInt(1) + ", last written by " + row.getString(2));
            }
        } finally {
            database.stop();
        }
        return DONE;
    }

    private static void runScenario(List<String> arguments) throws IOException, InterruptedException {
        try (Worker paused = Worker.start("worker-1", arguments)) {
            paused.await("has checked");
            paused.signal("STOP");
            System.out.println("-- worker-1 is paused between its check and its write; its session will expire");
            try (Worker successor = Worker.start("worker-2", arguments)) {
                successor.await("has checked");
                successor.proceed();
                successor.await("has written");
                paused.signal("CONT");
                System.out.println("-- worker-1 resumes and attempts its write");
                paused.proceed();
                paused.await("was rejected");
            }
        }
    }

    /** A process that acquires the lock and writes on command. */
    private record Worker(Process process, BufferedReader output) implements AutoCloseable {
        static Worker start(String name, List<String> arguments) throws IOException {
            Path java = Path.of(System.getProperty("java.home"), "bin", "java");
            ProcessBuilder builder = new ProcessBuilder(
                    java.toString(), "-cp", System.getProperty("java.class.path"), FencedWriter.class.getName(), name);
            builder.command().addAll(arguments);
            Process process = builder.redirectErrorStream(true).start();
            return new Worker(process, process.inputReader());
        }

        /** Prints the process's output up to the given line. */
        void await(String words) throws IOException {
            String line = output.readLine();
            while (line != null && !line.contains(words)) {
                System.out.println("   " + line);
                line = output.readLine();
            }
            if (line == null) {
                throw new IOException("a worker exited before printing '" + words + "'");
            }
            System.out.println("   " + line);
        }

        void proceed() throws IOException {
            process.outputWriter().write("\n");
            process.outputWriter().flush();
        }

        void signal(String name) throws IOException, InterruptedException {
            Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                    .inheritIO()
                    .start();
            if (kill.waitFor() != 0) {
                throw new IOException("cannot send SIG" + name);
            }
        }

        @Override
        public void close() {
            try {
                process.destroyForcibly().waitFor();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
