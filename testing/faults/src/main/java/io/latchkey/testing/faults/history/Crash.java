package io.latchkey.testing.faults.history;

/** A server process exited although the test did not kill it. */
public record Crash(int server, long time, int exitCode) implements Entry {
    @Override
    public String toString() {
        return "server " + server + " exited with code " + exitCode + "; see server-" + server + ".log";
    }
}
