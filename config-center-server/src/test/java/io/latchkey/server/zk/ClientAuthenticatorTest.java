package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import java.util.List;
import org.junit.jupiter.api.Test;

/** By which name a client is known to those who look who has not signed in. */
class ClientAuthenticatorTest {
    private static final Id PLACE = new Id("ip", "127.0.0.1");
    private static final Id BOB = new Id("sasl", "bob");

    @Test
    void an_address_a_certificate_or_a_digest_alone_is_nobody() {
        List<Id> ids = List.of(PLACE, new Id("x509", "CN=robot"), new Id("digest", "ann:x"));
        assertThat(ClientAuthenticator.nameOf(new Caller(ids, false))).isEmpty();
    }

    @Test
    void who_signs_in_by_sasl_has_a_name_though_he_is_no_user() {
        Caller bob = new Caller(List.of(PLACE, BOB), false);
        assertThat(ClientAuthenticator.nameOf(bob)).isEqualTo("sasl:bob");
        assertThat(ClientAuthenticator.nameOf(ClientPortAuthorizer.withIdentity(bob, Identity.user("ann"))))
                .isEqualTo("ann");
    }
}
