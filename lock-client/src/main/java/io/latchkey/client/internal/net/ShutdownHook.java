package io.latchkey.client.internal.net;

/** Something to do as the process ends. */
final class ShutdownHook {
    private ShutdownHook() {}

    /** As {@link Network#atExit}. */
    static Runnable add(Runnable task) {
        Thread hook = new Thread(task, "latchkey-goodbye");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            return () -> {}; // the process is ending already
        }
        return () -> {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // too late: the task runs beside this, and finds nothing more to do
            }
        };
    }
}
