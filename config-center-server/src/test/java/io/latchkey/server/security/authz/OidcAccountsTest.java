package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** People of the company's provider beside the users who were made here. */
class OidcAccountsTest {
    @Test
    void a_certificate_names_no_person_of_the_provider() {
        User program = new User("billing", null, null, List.of("service"), false);
        User person = new User("ann", null, null, List.of(Role.ADMIN), false)
                .withPerson(new OidcUser(new ProviderAccount("https://login.example", "7"), List.of("ann"), 0));
        AccessPolicy rights = new AccessPolicy(Map.of("ann", person, "billing", program), Map.of(), Map.of());
        assertThat(rights.firstLocalUser(List.of("ann"))).isNull();
        assertThat(rights.firstLocalUser(List.of("ann", "billing"))).isEqualTo(program);
    }

    @ParameterizedTest
    @CsvSource({
        "https://login.example/realms/company, ann@login.example",
        "http://[::1]:8080, ann@1",
        "urn:provider, ann@provider",
    })
    void a_name_that_is_taken_gets_the_providers_behind_it(String issuer, String expected) {
        assertThat(OidcAccounts.availableName("ann", issuer, Set.of("ann")::contains))
                .isEqualTo(expected)
                .matches(User::isValidName);
    }

    @Test
    void a_long_name_stays_one() {
        String longest = "a".repeat(100);
        String issuer = "https://" + "b.".repeat(40) + "example";
        String first = OidcAccounts.availableName(longest, issuer, Set.of(longest)::contains);
        String second = OidcAccounts.availableName(longest, issuer, Set.of(longest, first)::contains);
        assertThat(List.of(first, second)).allMatch(User::isValidName).doesNotHaveDuplicates();
    }
}
