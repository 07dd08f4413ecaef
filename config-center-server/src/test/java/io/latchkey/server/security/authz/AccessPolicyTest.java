package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One place decides; this is what it decides. */
class AccessPolicyTest {
    private static AccessPolicy of(String... rules) {
        Role role =
                new Role("some", List.of(rules).stream().map(Permission::parse).toList());
        return new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of("some"), false)), Map.of("some", role), Map.of());
    }

    private static AccessDecision decide(AccessPolicy rights, String verb, String target) {
        Action wanted = Action.parse(verb);
        return rights.decide(Identity.user("ann"), wanted, Resource.parse(wanted, target));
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
    void a_rule_covers_whole_levels_of_its_kind_and_verb(String rule, String verb, String target, boolean allowed) {
        assertThat(decide(of(rule), verb, target).allowed()).isEqualTo(allowed);
    }

    @Test
    void a_decision_names_the_rule_or_what_is_missing() {
        assertThat(decide(of("read orders/"), "read", "orders/x").reason())
                .isEqualTo("role some allows: read config:orders");
        assertThat(decide(of("read orders/"), "write", "orders/x").reason())
                .isEqualTo("no rule of ann (some) allows: write config:orders/x");
    }

    @Test
    void who_may_read_below_sees_that_there_is_something() {
        AccessPolicy rights = of("read orders/db/url");
        Identity ann = Identity.user("ann");
        assertThat(rights.allowsAnyUnder(ann, Action.READ, Resource.namespace("orders")))
                .isTrue();
        assertThat(rights.allowsAnyUnder(ann, Action.READ, Resource.key("orders", "db")))
                .isTrue();
        assertThat(rights.allowsAnyUnder(ann, Action.READ, Resource.key("orders", "pool")))
                .isFalse();
        assertThat(rights.allowsAnyUnder(ann, Action.READ, Resource.namespace("billing")))
                .isFalse();
    }

    @Test
    void who_is_disabled_unknown_or_nobody_may_nothing() {
        AccessPolicy rights = new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of(Role.ADMIN), true)), Map.of(), Map.of());
        for (Identity who : List.of(
                Identity.user("ann"), Identity.user("ben"), Identity.token("x"), Identity.NOBODY, Identity.ANYBODY)) {
            for (Action verb : Action.values()) {
                assertThat(rights.decide(who, verb, Resource.ENSEMBLE).allowed())
                        .as(who + " " + verb)
                        .isFalse();
                assertThat(rights.allowsAnyUnder(who, verb, Resource.lock(""))).isFalse();
            }
        }
    }

    @Test
    @Tag("access-72")
    void only_people_sign_by_a_name_that_has_a_password_or_a_provider() {
        OidcUser person = new OidcUser(new ProviderAccount("corp", "1"), List.of(), 0);
        AccessPolicy rights = new AccessPolicy(
                Map.of(
                        "ann", new User("ann", "hash", null, List.of(), false),
                        "ben", new User("ben", null, null, List.of(), false).withPerson(person),
                        "robot", new User("robot", null, null, List.of(), false)),
                Map.of(),
                Map.of());
        assertThat(List.of("ann", "ben", "who has left", "left", "robot", "token 1a", "administrator's key", "anybody")
                        .stream()
                        .filter(rights::isHuman))
                .containsExactly("ann", "ben", "left");
    }

    @Test
    void administrators_may_everything() {
        AccessPolicy rights = new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of(Role.ADMIN), false)), Map.of(), Map.of());
        for (Action verb : List.of(Action.READ, Action.WRITE, Action.ADMINISTER)) {
            assertThat(decide(rights, verb.externalName(), "orders/x").allowed())
                    .isTrue();
        }
        assertThat(decide(rights, "lock", "orders/x").allowed()).isTrue();
        assertThat(decide(rights, "administer", "server").allowed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "reed orders/, must be read",
        "read konfig:orders, must be config",
    })
    void a_rule_that_is_none_is_told(String rule, String why) {
        assertThatThrownBy(() -> Permission.parse(rule)).hasMessageContaining(why);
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
    void a_built_in_role_can_be_for_one_namespace(String role, String verb, String target, boolean allowed) {
        AccessPolicy rights = new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of(role), false)), Map.of(), Map.of());
        assertThat(decide(rights, verb, target).allowed()).isEqualTo(allowed);
    }
}
