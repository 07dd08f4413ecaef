import static org.junit.jupiter.api.Assertions.*;

import io.latchkey.test.*;
import io.latchkey.test.spring.EmbeddedLatchkey;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

abstract class Context {
    record Billing(String address) {}

    record Orders(String address, String token) {}

    record PoolProperties(int maxSize) {}

    interface Awaitility {
        void until(java.util.concurrent.Callable<Boolean> condition);
    }

    static Awaitility await() {
        return null;
    }
}

record NightlyJob(Future<Boolean> stopped) {
    static NightlyJob start(DLock lock) {
        return null;
    }
}
