import static org.junit.jupiter.api.Assertions.*;

import io.latchkey.test.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

abstract class Context {
    record Billing(String address) {}

    record Orders(String address, String token) {}

    interface Pool {
        int getMaxSize();
    }

    record NightlyJob(Future<Boolean> stopped) {
        static NightlyJob start(DLock lock) {
            return null;
        }
    }
}
