package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** OIDC users alongside local users. */
class OidcAccountsTest {
    @Test
    void certificate_name_never_matches_an_oidc_user() {
        User serviceAccount = new User("billing", null, null, List.of("service"), false);
        User person = new User("ann", null, null, List.of(Role.ADMIN), false)
                .withPerson(new OidcUser(new ProviderAccount("https://login.example", "7"), List.of("ann"), 0));
        AccessPolicy policy = new AccessPolicy(Map.of("ann", person, "billing", serviceAccount), Map.of(), Map.of());
        assertThat(policy.firstLocalUser(List.of("ann"))).isNull();
        assertThat(policy.firstLocalUser(List.of("ann", "billing"))).isEqualTo(serviceAccount);
    }

    @ParameterizedTest
    @CsvSource({
        "https://login.example/realms/company, ann@login.example",
        "http://[::1]:8080, ann@1",
        "urn:provider, ann@provider",
    })
    void taken_username_gets_the_provider_as_a_suffix(String issuer, String expected) {
        assertThat(OidcAccounts.availableName("ann", issuer, Set.of("ann")::contains))
                .isEqualTo(expected)
                .matches(User::isValidName);
    }

    @Test
    void suffixed_long_usernames_stay_valid_and_unique() {
        String longest = "a".repeat(100);
        String issuer = "https://" + "b.".repeat(40) + "example";
        String first = OidcAccounts.availableName(longest, issuer, Set.of(longest)::contains);
        String second = OidcAccounts.availableName(longest, issuer, Set.of(longest, first)::contains);
        assertThat(List.of(first, second)).allMatch(User::isValidName).doesNotHaveDuplicates();
    }
}
