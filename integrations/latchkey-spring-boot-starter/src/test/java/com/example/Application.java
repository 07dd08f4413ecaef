package com.example;

import io.latchkey.spring.ConfigurationChanged;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.event.EventListener;

/** A typical Spring Boot application. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class Application {
    private final BlockingQueue<ConfigurationChanged> changes = new LinkedBlockingQueue<>();

    @Value("${greeting:hello} to all")
    private volatile String greeting = "";

    public String greeting() {
        return greeting;
    }

    @EventListener
    void on(ConfigurationChanged change) {
        changes.add(change);
    }

    /** Waits for the next change. */
    public ConfigurationChanged nextChange() throws InterruptedException {
        ConfigurationChanged change = changes.poll(2, TimeUnit.MINUTES);
        if (change == null) {
            throw new IllegalStateException("no change was delivered");
        }
        return change;
    }
}
