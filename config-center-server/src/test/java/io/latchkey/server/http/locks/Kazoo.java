package io.latchkey.server.http.locks;

import io.latchkey.client.testing.Tools;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A Python process with kazoo clients. It runs until it is closed. */
final class Kazoo implements AutoCloseable {
    private static final String PRELUDE = """
            import faulthandler, os, sys, threading
            from kazoo.client import KazooClient

            faulthandler.dump_traceback_later(120, exit=True)  # Fails a test whose clients stay blocked.

            def say(line: str) -> None:
                os.write(1, f"> {line}\\n".encode())

            def connect(name: str) -> KazooClient:
                client = KazooClient(sys.argv[1], timeout=40)
                client.start(300)
                client.add_listener(lambda state: say(f"{name} lost") if state == "LOST" else None)
                return client

            """;

    private final Process process;
    private final BufferedReader output;

    Kazoo(String server, String program) throws IOException {
        process = new ProcessBuilder(
                        Tools.require("python3").toString(), "-c", PRELUDE + program + "sys.stdin.read()", server)
                .redirectErrorStream(true)
                .start();
        output = process.inputReader();
    }

    /** Waits for the next lines that the program passes to {@code say}. */
    List<String> said(int count) throws IOException {
        List<String> said = new ArrayList<>();
        StringBuilder log = new StringBuilder();
        while (said.size() < count) {
            String line = output.readLine();
            if (line == null && log.toString().contains("No module named 'kazoo'")) {
                return Tools.missing("kazoo");
            } else if (line == null) {
                throw new AssertionError("the program has exited:\n" + log);
            } else if (line.startsWith("> ")) {
                said.add(line.substring(2));
            }
            log.append(line).append('\n');
        }
        return said;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
