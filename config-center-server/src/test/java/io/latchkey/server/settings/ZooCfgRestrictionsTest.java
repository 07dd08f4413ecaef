package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Util;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server enforces each security setting of its {@code zoo.cfg}, or does not start. */
class ZooCfgRestrictionsTest {
    private static final String CLUSTER = "server.1=127.0.0.1:2888:3888\nserver.2=127.0.0.1:2889:3889\n";

    @TempDir
    Path dir;

    private ResolvedSettings read(String lines, Map<String, String> environment) throws Exception {
        Files.writeString(dir.resolve("myid"), "1");
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\n" + CLUSTER + lines + "\n");
        return SettingsLoader.load(file, environment, Map.of());
    }

    private static String key(String property) {
        return property.substring(ZooKeeperFlags.PREFIX.length());
    }

    @Test
    void the_server_trust_store_replaces_the_common_one_and_its_password() throws Exception {
        try (X509Util zooKeeper = new ClientX509Util()) {
            String common = key(zooKeeper.getSslTruststoreLocationProperty()) + "=/servers.jks\n"
                    + key(zooKeeper.getSslTruststorePasswdProperty()) + "=common\n";
            String location = key(zooKeeper.getSslServerTruststoreLocationProperty());
            String password = key(zooKeeper.getSslServerTruststorePasswdProperty()) + "=own\n";
            Settings.Authority clients = Settings.CLIENT_TLS_AUTHORITY;

            ResolvedSettings dedicated = read(common + location + "=/clients.pem", Map.of());
            assertThat(dedicated.find(clients.file())).isEqualTo(Path.of("/clients.pem"));
            assertThat(dedicated.find(clients.password())).isNull();
            assertThat(read(common + password + location + "=/clients.jks", Map.of())
                            .find(clients.password()))
                    .isEqualTo("own");
            ResolvedSettings empty = read(common + password + location + "=", Map.of());
            assertThat(empty.find(clients.file())).isEqualTo(Path.of("/servers.jks"));
            assertThat(empty.find(clients.password())).isEqualTo("common");
        }
    }

    /** Fails when a ZooKeeper release adds a TLS property, which must then be read or declared harmless. */
    @Test
    void only_custom_contexts_are_unknown_among_the_tls_properties_of_zookeeper() throws Exception {
        List<String> unknown = new ArrayList<>();
        try (X509Util zooKeeper = new ClientX509Util()) {
            for (Method getter : ClientX509Util.class.getMethods()) {
                if (getter.getName().endsWith("Property") && getter.getParameterCount() == 0) {
                    String key = key((String) getter.invoke(zooKeeper));
                    try {
                        read(key + "=none", Map.of());
                    } catch (ConfigException e) {
                        if (e.getMessage().contains("unknown security setting")) {
                            unknown.add(key);
                        }
                    }
                }
            }
        }
        assertThat(unknown).containsExactly("ssl.context.supplier.class");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl.server.truststore.location=/ca.pem         | unknown security setting
            requireClientAuthScheme=sasl                   | unknown security setting
            zookeeper.sessionRequireClientSASLAuth=true    | unknown security setting
            admin.needClientAuth=true                      | admin.enableServer=false
            ssl.clientHostnameVerification=true            | not verified
            ssl.enabledProtocols=TLSv1.3                   | jdk.tls.server.protocols
            ssl.ciphersuites=TLS_AES_256_GCM_SHA384        | jdk.tls.server.cipherSuites
            ssl.authProvider=ours                          | x509
            authProvider.1=com.example.OurProvider         | com.example.OurProvider is not supported
            """)
    void an_unenforceable_setting_stops_the_server(String line, String advice) {
        assertThatThrownBy(() -> read(line, Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(line.split("=", 2)[0] + " in zoo.cfg", advice, "remove this key");
    }

    @ParameterizedTest
    @CsvSource({
        "sslQuorum, LATCHKEY_PEERS_TLS_CERTIFICATE",
        "quorum.auth.serverRequireSasl, LATCHKEY_PEERS_SECRET_FILE",
        "ssl.crl, LATCHKEY_CLIENT_TLS_CRL",
        "ssl.ocsp, LATCHKEY_CLIENT_TLS_CRL",
        "admin.forceHttps, LATCHKEY_HTTP_TLS_CERTIFICATE"
    })
    void a_restriction_requires_its_replacement(String key, String variable) {
        assertThatThrownBy(() -> read(key + "=true", Map.of())).hasMessageContainingAll(key, variable);
        assertThatCode(() -> read(key + "=true", Map.of(variable, "file"))).doesNotThrowAnyException();
        assertThatCode(() -> read(key + "=false", Map.of())).doesNotThrowAnyException();
    }

    @Test
    void a_security_setting_in_a_jvm_flag_must_be_in_the_file() {
        Map<String, String> flag = Map.of("SERVER_JVMFLAGS", "-Dzookeeper.ssl.server.trustStore.location=/hunter2");
        assertThatThrownBy(() -> read("", flag))
                .hasMessageContaining("add ssl.server.trustStore.location to zoo.cfg")
                .hasMessageNotContaining("hunter2");
        assertThatCode(() -> read("ssl.server.trustStore.location=/ca.pem", flag))
                .doesNotThrowAnyException();
    }
}
