abstract class Context {
    LockClient client;
    Executor executor;

    abstract void runNextJob();

    abstract void work();
}
