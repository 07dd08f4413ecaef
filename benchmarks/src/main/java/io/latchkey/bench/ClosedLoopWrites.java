package io.latchkey.bench;

/** Each client writes a dedicated key in a closed loop. */
abstract class ClosedLoopWrites extends NettyLoad {
    private static final long NOT_SENT = 0;

    private final long[] sentNanos; // By client.
    private int outstanding;

    ClosedLoopWrites(DataWorkload plan) {
        super(plan.name());
        if (plan.depth() != 1 || !plan.isOnlyWrites()) {
            throw new IllegalArgumentException("unsupported workload: " + plan.name());
        }
        sentNanos = new long[plan.clients()];
    }

    /** Sends one write. */
    abstract void write(int client);

    final void onResponse(int client) {
        record(sentNanos[client]);
        sentNanos[client] = NOT_SENT;
        outstanding--;
        writeNext(client);
    }

    private void writeNext(int client) {
        if (isRunning() && sentNanos[client] == NOT_SENT) {
            outstanding++;
            sentNanos[client] = System.nanoTime();
            write(client);
        }
    }

    @Override
    final void sendAll() {
        for (int client = 0; client < sentNanos.length; client++) {
            writeNext(client);
        }
    }

    @Override
    final boolean isQuiet() {
        return outstanding == 0;
    }
}
