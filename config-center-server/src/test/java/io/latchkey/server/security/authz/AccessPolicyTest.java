package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions of the access policy, which is the single place for authorization. */
class AccessPolicyTest {
    private static AccessPolicy of(String... rules) {
        Role role =
                new Role("some", List.of(rules).stream().map(Permission::parse).toList());
        return new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of("some"), false)), Map.of("some", role), Map.of());
    }

    private static AccessDecision decide(AccessPolicy policy, String verb, String target) {
        Action action = Action.parse(verb);
        return policy.decide(Identity.user("ann"), action, Resource.parse(action, target));
    }

    @ParameterizedTest
    @CsvSource({
        "read orders/, read, orders, true",
        "read orders/, read, orders/pool.max, true",
        "read orders/, read, orders-eu/pool.max, false",
        "read orders/, write, orders/pool.max, false",
        "read orders/db.*, read, orders/db.url, true",
        "read orders/db.*, read, orders/pool.max, false",
        "read, read, anything/at/all, true",
        "lock orders/, lock, orders/17, true",
        "lock orders/, lock, orders2, false",
        "lock orders/, read, lock:orders/17, true",
        "lock orders/, read, lock:orders2, false",
        "lock orders/, read, orders/17, false",
        "read path:/app, read, path:/app/x, true",
        "read path:/app, read, path:/application, false",
        "read path:/, read, config:orders, false",
        "read config:, read, path:/config/orders/pool.max, true",
        "read orders/, read, path:/latchkey/history/orders/x, true",
        "read lock:, read, path:/locks/a, true",
        "lock election:shop/, lock, election:shop/a, true",
        "lock election:shop/, lock, election:shops, false",
        "lock election:shop/, lock, lock:shop/a, false",
        "lock election:shop/, read, path:/elections/shop/a, true",
        "lock election:shop/, read, election:shop/a, true",
        "lock election:shop/, read, election:shops, false",
        "lock election:shop/, write, election:shop/a, false",
        "lock election:shop/, administer, election:shop/a, false",
        "write path:/, lock, election:shop/a, true",
        "lock lock:, lock, election:shop/a, false",
        "lock path:/elections, lock, election:shop/a, false",
        "administer, administer, server, true",
        "administer, administer, orders, false",
        "read path:/, read, path:/latchkey/later, false",
        "read server, read, path:/latchkey/later, true",
    })
    void rule_matches_by_action_resource_type_and_whole_path_segments(
            String rule, String verb, String target, boolean allowed) {
        assertThat(decide(of(rule), verb, target).allowed()).isEqualTo(allowed);
    }

    @Test
    void decision_reason_states_the_matching_rule_or_the_missing_permission() {
        assertThat(decide(of("read orders/"), "read", "orders/x").reason())
                .isEqualTo("role some allows: read config:orders");
        assertThat(decide(of("read orders/"), "write", "orders/x").reason())
                .isEqualTo("no rule of ann (some) allows: write config:orders/x");
    }

    @Test
    void read_permission_on_a_key_makes_its_ancestors_visible() {
        AccessPolicy policy = of("read orders/db/url");
        Identity ann = Identity.user("ann");
        assertThat(policy.allowsAnyUnder(ann, Action.READ, Resource.namespace("orders")))
                .isTrue();
        assertThat(policy.allowsAnyUnder(ann, Action.READ, Resource.key("orders", "db")))
                .isTrue();
        assertThat(policy.allowsAnyUnder(ann, Action.READ, Resource.key("orders", "pool")))
                .isFalse();
        assertThat(policy.allowsAnyUnder(ann, Action.READ, Resource.namespace("billing")))
                .isFalse();
    }

    @Test
    void disabled_unknown_and_anonymous_identities_are_denied_everything() {
        AccessPolicy policy = new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of(Role.ADMIN), true)), Map.of(), Map.of());
        for (Identity identity : List.of(
                Identity.user("ann"), Identity.user("ben"), Identity.token("x"), Identity.NOBODY, Identity.ANYBODY)) {
            for (Action verb : Action.values()) {
                assertThat(policy.decide(identity, verb, Resource.ENSEMBLE).allowed())
                        .as(identity + " " + verb)
                        .isFalse();
                assertThat(policy.allowsAnyUnder(identity, verb, Resource.lock("")))
                        .isFalse();
            }
        }
    }

    @Test
    @Tag("access-72")
    void passwordless_service_accounts_tokens_and_the_admin_key_are_not_human() {
        OidcUser person = new OidcUser(new ProviderAccount("corp", "1"), List.of(), 0);
        AccessPolicy policy = new AccessPolicy(
                Map.of(
                        "ann", new User("ann", "hash", null, List.of(), false),
                        "ben", new User("ben", null, null, List.of(), false).withPerson(person),
                        "robot", new User("robot", null, null, List.of(), false)),
                Map.of(),
                Map.of());
        assertThat(List.of("ann", "ben", "who has left", "left", "robot", "token 1a", "administrator's key", "anybody")
                        .stream()
                        .filter(policy::isHuman))
                .containsExactly("ann", "ben", "left");
    }

    @Test
    void admin_role_allows_every_action() {
        AccessPolicy policy = new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of(Role.ADMIN), false)), Map.of(), Map.of());
        for (Action verb : List.of(Action.READ, Action.WRITE, Action.ADMINISTER)) {
            assertThat(decide(policy, verb.externalName(), "orders/x").allowed())
                    .isTrue();
        }
        assertThat(decide(policy, "lock", "orders/x").allowed()).isTrue();
        assertThat(decide(policy, "administer", "server").allowed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "reed orders/, must be read",
        "read konfig:orders, must be config",
    })
    void invalid_rule_is_rejected_with_the_reason(String rule, String message) {
        assertThatThrownBy(() -> Permission.parse(rule)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "service:orders, read, orders/pool.max, true",
        "service:orders, read, orders-prod/pool.max, false",
        "service:orders, read, billing/rate, false",
        "service:orders, write, orders/pool.max, false",
        "service:orders, lock, lock:anything, true",
        "editor:orders, write, orders/pool.max, true",
        "editor:orders, read, server, false",
        "editor:orders, administer, orders, false",
        "editor:*, read, billing/rate, false",
        "admin:orders, read, orders/pool.max, false",
        "nothing:orders, read, orders/pool.max, false",
    })
    @Tag("access-68")
    void built_in_role_can_be_scoped_to_one_namespace(String role, String verb, String target, boolean allowed) {
        AccessPolicy policy = new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of(role), false)), Map.of(), Map.of());
        assertThat(decide(policy, verb, target).allowed()).isEqualTo(allowed);
    }
}
