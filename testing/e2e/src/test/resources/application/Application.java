package com.example;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** A Netty web application that acquires the same lock with the Latchkey client and with Curator. */
@SpringBootApplication
public class Application {
    public static void main(String[] arguments) throws Exception {
        try (ConfigurableApplicationContext context =
                        SpringApplication.run(Application.class, "--server.address=127.0.0.1", "--server.port=0");
                LockClient client = LockClient.connect(arguments[0]);
                CuratorFramework curator = CuratorFrameworkFactory.newClient(arguments[0], new RetryOneTime(100))) {
            String netty = io.netty.util.Version.identify().get("netty-common").artifactVersion();
            try (LockLease lease = client.lock("orders/42").acquire()) {
                System.out.println("Boot " + SpringBootVersion.getVersion() + ", Netty " + netty + ", Java "
                        + Runtime.version().feature() + ": held " + lease.token());
            }
            curator.start();
            InterProcessMutex curatorMutex = new InterProcessMutex(curator, "/locks/orders/42");
            curatorMutex.acquire();
            System.out.println("free while Curator holds it: "
                    + client.lock("orders/42").tryAcquire().isPresent());
            curatorMutex.release();
        }
    }
}
