package io.latchkey.testing.e2e;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import java.time.Duration;

/** Creates Latchkey clients whose timeouts tolerate the pauses of a busy machine. */
public final class TolerantClients {
    static final Duration SESSION = Duration.ofMinutes(2);

    private TolerantClients() {}

    static ClientOptions.Builder options(String servers) {
        return ClientOptions.builder(servers)
                .sessionTimeout(SESSION)
                .connectTimeout(Waiting.DEADLINE)
                .requestTimeout(Waiting.DEADLINE);
    }

    public static LockClient lockClient(String servers) {
        return LockClient.connect(options(servers).build());
    }

    public static LockClient lockClient(String servers, String user, String password) {
        return LockClient.connect(options(servers).credentials(user, password).build());
    }

    static ConfigClient configClient(String servers) {
        return ConfigClient.connect(options(servers).build());
    }
}
