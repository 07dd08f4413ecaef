package io.latchkey.client.internal.net;

/** Registers JVM shutdown hooks. */
final class ShutdownHook {
    private ShutdownHook() {}

    /** See {@link Network#atExit}. */
    static Runnable add(Runnable task) {
        Thread hook = new Thread(task, "latchkey-goodbye");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            return () -> {}; // Shutdown is already in progress.
        }
        return () -> {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // Too late: the hook runs concurrently and finds nothing to do.
            }
        };
    }
}
