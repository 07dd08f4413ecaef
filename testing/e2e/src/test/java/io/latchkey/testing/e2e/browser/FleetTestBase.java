package io.latchkey.testing.e2e.browser;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.testing.e2e.Waiting;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.openqa.selenium.Keys;

/** Base class of the tests in which the administrator {@code ann} is signed in and application instances are connected. */
abstract class FleetTestBase extends BrowserTestBase {
    private static final String PASSWORD = "correct horse";

    private final int instances;
    final List<ConfigClient> clients = new ArrayList<>();
    ConcurrentEditor ann;
    /** A second user, with the editor role. */
    ConcurrentEditor anna;

    FleetTestBase(int instances) {
        super(1, "adminKeyRequired: false");
        this.instances = instances;
    }

    @BeforeAll
    final void signInAndConnectInstances() throws Exception {
        others.createAdministrator("ann", PASSWORD);
        ann = others.as("ann", PASSWORD);
        ann.send("PUT", "access/users/anna", "{'password': '" + PASSWORD + "', 'roles': ['editor']}");
        anna = others.as("anna", PASSWORD);
        String token = ann.send("POST", "access/tokens", "{'name': 'fleet', 'roles': ['service']}")
                .getString("token");
        for (int i = 1; i <= instances; i++) {
            clients.add(ConfigClient.connect(ClientOptions.builder(cluster.server(1))
                    .connectTimeout(Waiting.DEADLINE)
                    .sessionTimeout(Waiting.DEADLINE)
                    .token(token)
                    .application("orders")
                    .owner("pod-" + i)
                    .build()));
        }
        open("home");
        browser.fill(".door input[name=user]", "ann");
        browser.press(Keys.TAB, PASSWORD, Keys.ENTER);
        browser.see("#account", "ann");
    }

    @AfterAll
    final void disconnectInstances() {
        clients.forEach(ConfigClient::close);
    }
}
