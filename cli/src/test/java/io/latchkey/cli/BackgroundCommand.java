package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;

/** A long-running command on a dedicated thread of this process. */
public final class BackgroundCommand {
    private final StringWriter output = new StringWriter();
    private final Thread thread;
    private int consumed;

    public BackgroundCommand(String... arguments) {
        CommandLine line = CliRun.commandLine(InputStream.nullInputStream(), arguments)
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true));
        thread = new Thread(() -> LatchkeyCommand.execute(line, arguments));
        thread.start();
    }

    /** Waits for text that follows the previously awaited text. */
    public void awaitOutput(String text) throws Exception {
        Waiting.until("the command prints: " + text, () -> !thread.isAlive() || unread().contains(text));
        assertThat(unread()).contains(text);
        consumed += unread().indexOf(text) + text.length();
    }

    /** Returns the output after the last awaited text. */
    public String unread() {
        return output.toString().substring(consumed);
    }

    public void stop() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }
}
