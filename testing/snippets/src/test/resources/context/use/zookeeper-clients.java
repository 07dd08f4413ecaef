import org.apache.curator.framework.*;
import org.apache.curator.x.discovery.*;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.SpringApplication;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;

abstract class Context {
    CuratorFramework curator;
    String[] args;

    static class Orders {
        static void signIn(CuratorFrameworkFactory.Builder curator) {}
    }
}
