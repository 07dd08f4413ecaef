abstract class Context {
    LockClient client;

    abstract void runNextJob();

    abstract void work();
}
