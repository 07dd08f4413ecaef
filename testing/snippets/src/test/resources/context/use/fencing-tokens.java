abstract class Context {
    LockClient client;
    ConfigClient config;
    LockLease lease;
    List<String> addresses;

    abstract void send(String address);
}
