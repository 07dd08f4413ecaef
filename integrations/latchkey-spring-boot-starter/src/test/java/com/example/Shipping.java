package com.example;

import io.latchkey.spring.Locked;
import java.util.concurrent.Callable;
import org.springframework.stereotype.Service;

/** Work that only one process may do at a time. */
@Service
public class Shipping {

    @Locked("orders/#{#id}")
    public <T> T ship(Object id, Callable<T> work) throws Exception {
        return work.call();
    }

    @Locked(value = "orders/#{#id}", waitAtMost = "0s")
    public String shipNow(Object id) {
        return "shipped " + id;
    }

    @Locked(value = "orders/#{#id}", waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP)
    public String shipIfFree(Object id) {
        return "shipped " + id;
    }

    @Locked(value = "orders/#{#id}", waitAtMost = "100ms", ifHeld = Locked.IfHeld.SKIP)
    public String shipSoon(Object id) {
        return "shipped " + id;
    }

    @Locked(value = "count", ifHeld = Locked.IfHeld.SKIP)
    public int count() {
        return 1;
    }

    @Locked("orders/#{#id}")
    public <T> T shipOrFail(Object id, Callable<T> work) throws Exception {
        return work.call();
    }

    @Locked(value = "orders/#{#id}", ifLost = Locked.IfLost.INTERRUPT)
    public <T> T shipOrStop(Object id, Callable<T> work) throws Exception {
        return work.call();
    }
}
