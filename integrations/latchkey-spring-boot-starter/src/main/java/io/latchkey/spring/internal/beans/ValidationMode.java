package io.latchkey.spring.internal.beans;

import org.jspecify.annotations.Nullable;

/** Marks the thread on which Spring Boot's binding skips every property, which leaves only its validation. */
public final class ValidationMode {
    private volatile @Nullable Thread thread;

    void run(Runnable binding) {
        thread = Thread.currentThread();
        try {
            binding.run();
        } finally {
            thread = null;
        }
    }

    boolean isActive() {
        return Thread.currentThread().equals(thread);
    }
}
