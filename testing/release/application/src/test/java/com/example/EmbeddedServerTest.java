package com.example;

import io.latchkey.client.LockClient;
import io.latchkey.test.LatchkeyTest;
import org.junit.jupiter.api.Test;

/** Runs the published server libraries with the dependency versions that Spring Boot manages. */
@LatchkeyTest(sessionTimeoutMillis = 20_000)
class EmbeddedServerTest {
    @Test
    void embedded_server_grants_a_lock(LockClient client) throws Exception {
        try (var lease = client.lock("report").acquire()) {
            lease.ensureValid();
        }
    }
}
