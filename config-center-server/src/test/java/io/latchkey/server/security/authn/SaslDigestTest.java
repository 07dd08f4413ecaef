package io.latchkey.server.security.authn;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authn.SaslDigest.VerifiedResponse;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.User;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The SASL server against the JDK's client, and against a client that uses UTF-8 without declaring it, as kazoo does.
 */
class SaslDigestTest {
    private final SaslDigest server = new SaslDigest("a-nonce");

    private static SaslClient java(String user, String password) throws Exception {
        return Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"}, user, "zookeeper", "zk-sasl-md5", Map.of(), callbacks -> {
                    for (Callback each : callbacks) {
                        if (each instanceof NameCallback name) {
                            name.setName(user);
                        } else if (each instanceof PasswordCallback secret) {
                            secret.setPassword(password.toCharArray());
                        } else if (each instanceof RealmCallback realm) {
                            realm.setText(realm.getDefaultText());
                        }
                    }
                });
    }

    private static byte[] kazoo(String user, String password) throws Exception {
        byte[] first = md5(user + ":zk-sasl-md5:" + password);
        MessageDigest all = MessageDigest.getInstance("MD5");
        all.update(first);
        String key = hex(all.digest(":a-nonce:123".getBytes(StandardCharsets.UTF_8)));
        String uri = "zookeeper/zk-sasl-md5";
        String response = hex(md5(key + ":a-nonce:00000001:123:auth:" + hex(md5("AUTHENTICATE:" + uri))));
        return ("qop=auth,realm=\"zk-sasl-md5\",username=\"" + user + "\",nonce=\"a-nonce\",cnonce=\"123\",nc=00000001,"
                        + "digest-uri=\"" + uri + "\",response=" + response)
                .getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void a_response_above_the_protocol_limit_is_not_parsed() {
        String user = "username=\"ann\",";

        assertThat(SaslDigest.user((user + "x".repeat(4_000)).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("ann");
        assertThat(SaslDigest.user((user + "x".repeat(900_000)).getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
    }

    private static byte[] md5(String text) throws Exception {
        return MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    @ParameterizedTest
    @CsvSource({
        "ann, correct horse",
        "ann, pa\u00dfw\u00f6rter",
        "j\u00f6rg, pa\u00dfw\u00f6rter",
        "j\u00f6rg, \u5bc6\u7801\u5bc6\u7801",
        "\u5c0f\u660e, pa\u00dfw\u00f6rter",
        "ann, 5 \u20ac f\u00fcr alle"
    })
    void non_ascii_credentials_authenticate_with_jdk_and_kazoo_clients(String user, String password) throws Exception {
        String secret = SaslDigest.secret(user, password);
        SaslClient client = java(user, password);
        VerifiedResponse signed = server.check(client.evaluateChallenge(server.challenge()), name -> secret);
        assertThat(signed).isNotNull();
        assertThat(signed.user()).isEqualTo(user);
        client.evaluateChallenge(signed.proof());
        assertThat(client.isComplete()).isTrue();

        assertThat(server.check(kazoo(user, password), name -> secret)).isNotNull();
        assertThat(server.check(kazoo(user, password + "x"), name -> secret)).isNull();
        assertThat(server.check(java(user, "x").evaluateChallenge(server.challenge()), name -> secret))
                .isNull();
    }

    /** Earlier releases stored only the UTF-8 form of the secret. */
    @ParameterizedTest
    @CsvSource({"ann, correct horse", "j\u00f6rg, pa\u00dfw\u00f6rter"})
    void secret_stored_by_an_earlier_release_still_authenticates(String user, String password) throws Exception {
        String old = SaslDigest.secret(user, password).split(" ")[0];
        assertThat(old).hasSize(24);
        assertThat(server.check(kazoo(user, password), name -> old)).isNotNull();
    }

    @Test
    void previous_password_is_distinguished_from_a_guess() throws Exception {
        RecentSaslSecrets recent = new RecentSaslSecrets();
        for (String password : List.of("first", "second", "third", "third")) {
            User ann = new User("ann", null, SaslDigest.secret("ann", password), List.of(), false);
            recent.observe(new AccessPolicy(Map.of("ann", ann), Map.of(), Map.of()));
        }
        SaslDigest exchange = new SaslDigest("a-nonce");

        assertThat(recent.matches(exchange, kazoo("ann", "second"))).isTrue();
        assertThat(recent.matches(exchange, kazoo("ann", "first"))).isFalse();
        assertThat(recent.matches(exchange, kazoo("ben", "second"))).isFalse();
    }
}
