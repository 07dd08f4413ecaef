package com.example;

import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Application properties with default values. */
@ConfigurationProperties("pool")
public class Pool implements DisposableBean {
    private final List<String> hosts = new ArrayList<>();
    private final Limits limits = new Limits();
    private volatile int maxSize = 10;
    private volatile boolean destroyed;

    /** Nested properties without a setter. */
    public static class Limits {
        private volatile int idle = 1;
        private volatile int busy = 2;

        public int getIdle() {
            return idle;
        }

        public void setIdle(int idle) {
            this.idle = idle;
        }

        public int getBusy() {
            return busy;
        }

        public void setBusy(int busy) {
            this.busy = busy;
        }
    }

    public int getMaxSize() {
        return maxSize;
    }

    public void setMaxSize(int maxSize) {
        this.maxSize = maxSize;
    }

    public List<String> getHosts() {
        return hosts;
    }

    public Limits getLimits() {
        return limits;
    }

    public boolean destroyed() {
        return destroyed;
    }

    @Override
    public void destroy() {
        destroyed = true;
    }
}
