package io.latchkey.server.security.authn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestLoginModule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stock clients authenticate with SASL or digest, and are notified if authentication fails. */
@Tag("e2e")
class StockClientAuthenticationTest extends AuthenticatedServerTestBase {
    private static final int SESSION_MS = 30_000;

    @TempDir
    private static Path dir;

    private Path jaasFile;
    private int port;

    /** Configures a ZooKeeper JAAS file with two users. */
    @Override
    protected Map<Setting<?>, String> settings() throws Exception {
        jaasFile = Files.writeString(
                dir.resolve("jaas.conf"),
                "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_bob=\"bobsecret\""
                        + " user_lea=\"leasecret\"; };");
        return Map.of(Settings.CLIENT_JAAS_FILE, jaasFile.toString());
    }

    @BeforeAll
    void denyAnonymousClients() {
        put("/api/v1/access/roles/anonymous", new JsonObject().put("rules", new JsonArray()), admin);
        port = server.clientPort();
    }

    /** What a client does after it has authenticated. */
    private interface Work {
        void with(ZooKeeper client) throws Exception;
    }

    private static void withSaslClient(int targetPort, String name, String password, Work work) throws Exception {
        Configuration previous = replaceJaas(name, password);
        try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + targetPort, SESSION_MS, event -> {}, saslConfig())) {
            work.with(client);
        } finally {
            Configuration.setConfiguration(previous);
        }
    }

    /** Asserts that the application gets AuthFailed, so that it does not retry indefinitely. */
    private static void assertSaslFails(int targetPort, String name, String password) throws Exception {
        Configuration previous = replaceJaas(name, password);
        try {
            expectAuthFailed(targetPort, saslConfig(), client -> {});
        } finally {
            Configuration.setConfiguration(previous);
        }
    }

    @Test
    @Tag("access-33")
    void stock_client_authenticates_with_sasl() throws Exception {
        String password = "gr\u00fc\u00dfe von kay";
        put(USERS + "kay", user("viewer").put("password", password).put("sasl", true), admin);
        withSaslClient(port, "kay", password, client -> {
            assertThat(client.getData("/config/orders/pool.max", false, null))
                    .asString()
                    .isEqualTo("17");
            assertThat(client.whoAmI()).extracting(ClientInfo::getAuthScheme).contains("sasl");
        });
        assertSaslFails(port, "kay", "wrong horse");
    }

    @Test
    void a_sasl_client_resumes_its_bound_session() throws Exception {
        put(USERS + "sam", user("admin").put("sasl", true), admin);
        try (FaultProxy network = new FaultProxy(port)) {
            withSaslClient(URI.create("//" + network.address()).getPort(), "sam", PASSWORD, client -> {
                client.create("/resumed", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                client.exists("/resumed", true);
                long attachment = Objects.requireNonNull(server.tree().session(client.getSessionId()))
                        .attachment();

                network.cut();

                Waiting.until("the client has resumed and authenticated", () -> {
                    DataTree tree = server.tree();
                    SessionBinding binding = Objects.requireNonNull(
                            SessionBinding.of(tree, AccessStore.read(tree), client.getSessionId()));
                    return Objects.requireNonNull(tree.session(client.getSessionId()))
                                            .attachment()
                                    > attachment
                            && binding.confirmed();
                });
                assertThat(client.getEphemerals()).containsExactly("/resumed");
            });
        }
    }

    /** As in ZooKeeper, the identity applies to ACLs. It is not a Latchkey user. */
    @Test
    void jaas_file_user_authenticates_with_sasl_for_acls_only() throws Exception {
        try (HttpTestServer fresh = new HttpTestServer(
                Map.of(Settings.CLIENT_SIGN_IN_REQUIRED, "true", Settings.CLIENT_JAAS_FILE, jaasFile.toString()))) {
            int strict = fresh.clientPort();
            // not List.of, because the client calls contains(null)
            List<ACL> bobs = Collections.singletonList(new ACL(Perms.ALL, new Id("sasl", "bob")));
            withSaslClient(strict, "bob", "bobsecret", client -> {
                client.create("/bobs", new byte[] {7}, bobs, CreateMode.PERSISTENT);
                assertThat(client.getData("/bobs", false, null)).containsExactly(7);
            });
            withSaslClient(strict, "lea", "leasecret", client -> assertReadDenied(client, "/bobs"));
            assertSaslFails(strict, "bob", "another");
        }
        withSaslClient(port, "bob", "bobsecret", client -> assertReadDenied(client, "/config/orders/pool.max"));
        JsonObject disabled =
                new JsonObject().put("roles", new JsonArray().add("viewer")).put("disabled", true);
        put(USERS + "lea", disabled, admin);
        assertSaslFails(port, "lea", "leasecret");
    }

    private static void assertReadDenied(ZooKeeper client, String path) {
        assertThatThrownBy(() -> client.getData(path, false, null)).isInstanceOf(KeeperException.NoAuthException.class);
    }

    /** The Java client gives up on a response without a token, and other clients on an error. */
    @Test
    void sasl_fails_definitively_if_no_sasl_user_is_configured() throws Exception {
        try (HttpTestServer fresh = new HttpTestServer()) {
            assertSaslFails(fresh.clientPort(), "kay", PASSWORD);
        }
    }

    @Test
    @Tag("access-34")
    void wrong_digest_causes_auth_failed_if_sign_in_is_required() throws Exception {
        try (HttpTestServer strict = new HttpTestServer(Map.of(Settings.CLIENT_SIGN_IN_REQUIRED, "true"))) {
            strict.put(USERS + "ann", user("admin").encode(), "Content-Type", "application/json");
            expectAuthFailed(
                    strict.clientPort(),
                    new ZKClientConfig(),
                    client -> client.addAuthInfo("digest", "ann:wrong horse".getBytes(StandardCharsets.UTF_8)));
        }
    }

    private static void expectAuthFailed(int targetPort, ZKClientConfig config, Consumer<ZooKeeper> signIn)
            throws Exception {
        BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
        try (ZooKeeper client =
                new ZooKeeper("127.0.0.1:" + targetPort, SESSION_MS, event -> states.add(event.getState()), config)) {
            signIn.accept(client);
            KeeperState state = states.take();
            while (state == KeeperState.SyncConnected) {
                state = states.take();
            }
            assertThat(state).isEqualTo(KeeperState.AuthFailed);
            assertThatThrownBy(() -> client.exists("/", false)).isInstanceOf(KeeperException.AuthFailedException.class);
        }
    }

    private static ZKClientConfig saslConfig() {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, "SignedIn");
        config.setProperty("zookeeper.fips-mode", "false");
        return config;
    }

    /**
     * Returns the JVM's previous configuration. While there is none, a client in a concurrent test loads the default,
     * and can overwrite ours with it.
     */
    private static Configuration replaceJaas(String name, String password) {
        Configuration previous = Configuration.getConfiguration();
        Configuration.setConfiguration(jaas(name, password));
        return previous;
    }

    private static Configuration jaas(String name, String password) {
        return new Configuration() {
            @Override
            public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String section) {
                Map<String, String> login = Map.of("username", name, "password", password);
                return section.equals("SignedIn")
                        ? new AppConfigurationEntry[] {
                            new AppConfigurationEntry(
                                    DigestLoginModule.class.getName(), LoginModuleControlFlag.REQUIRED, login)
                        }
                        : null;
            }
        };
    }
}
