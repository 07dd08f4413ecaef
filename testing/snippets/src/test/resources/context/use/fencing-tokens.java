abstract class Context {
    LockLease lease;
    Store store;
    Object order;

    interface Store {
        void write(Object order);
    }
}
