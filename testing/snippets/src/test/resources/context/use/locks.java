import java.util.concurrent.locks.Lock;

abstract class Context {
    LockClient client;
    Object order;

    abstract void ship(Object order);

    abstract void ship(Object order, FencingToken token);

    abstract void transfer(FencingToken from, FencingToken to);
}
