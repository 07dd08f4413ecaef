import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

abstract class Context {
    LockClient client;
    ConfigClient config;
    LockLease lease;
    ZooKeeper zooKeeper;
    Object order;

    abstract void ship(Object order);

    abstract void ship(Object order, FencingToken token);
}
