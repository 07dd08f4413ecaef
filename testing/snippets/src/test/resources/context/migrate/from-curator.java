import io.latchkey.spring.Locked;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.*;

abstract class Context {
    CuratorFramework curator;
    LockClient client;
    Object order;

    abstract void ship(Object order);

    abstract void ship(Object order, FencingToken token);
}
