package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Precomputed read and write scopes must agree with evaluating the rules for each request. */
class ReadScopeTest {
    private static final int CASES = 10_000;
    private static final int READS = 5;
    private static final Identity ANN = Identity.user("ann");
    private static final List<String> LEVELS = List.of(
            "config",
            "locks",
            "latchkey",
            "history",
            "deleted",
            "forced-releases",
            "elections",
            "orders",
            "orders2",
            "db");
    /** Read rules are more frequent, because reads are checked in more detail. */
    private static final List<String> VERBS = List.of("read ", "read ", "read ", "write ", "write ", "lock ");

    private static final List<String> SCOPES = List.of(
            "config:",
            "lock:",
            "path:/",
            "orders",
            "orders/db",
            "orders/d*",
            "ord*",
            "lock:orders/db",
            "path:/orders",
            "path:/latchkey",
            "path:/config/orders2",
            "path:/db/orders/db");

    private final Random random = new Random(19);

    @Test
    @Tag("access-29")
    void read_scope_agrees_with_rule_evaluation() {
        int allowed = 0;
        for (int i = 0; i < CASES / READS; i++) {
            List<Permission> own = Stream.concat(randomRules().stream(), randomRules().stream())
                    .toList();
            List<Permission> anonymous = randomRules();
            AccessPolicy policy = policy(own, anonymous);
            ReadScope scope = policy.clientReadScope(ANN);
            ReadScope httpScope = policy.httpReadScope(ANN);
            for (int read = 0; read < READS; read++) {
                String path = path();
                Visibility expected = expected(policy, path);
                if (expected != Visibility.NOTHING
                        || !ReadScope.isCommonAncestor(path)) { // common ancestors are always traversable
                    assertThat(scope.of(path))
                            .as("%s, %s: %s", own, anonymous, path)
                            .isEqualTo(expected);
                }
                assertThat(policy.decide(ANN, Action.READ, Resource.path(path)).allowed())
                        .as("explain result for %s: %s", own, path)
                        .isEqualTo(httpScope.of(path) == Visibility.ALL);
                allowed += expected == Visibility.ALL ? 1 : 0;
            }
        }
        assertThat(allowed)
                .as("both allowed and denied requests are frequent")
                .isBetween(CASES / 10, CASES - CASES / 10);
    }

    @Test
    void write_scope_agrees_with_rule_evaluation() {
        int allowed = 0;
        for (int i = 0; i < CASES / READS; i++) {
            List<Permission> own = Stream.concat(randomRules().stream(), randomRules().stream())
                    .toList();
            List<Permission> anonymous = randomRules();
            AccessPolicy policy = policy(own, anonymous);
            ActionScope scope = policy.clientWriteScope(ANN);
            for (int write = 0; write < READS; write++) {
                String path = path();
                Resource target = Resource.path(path);
                Action verb = Action.requiredToWrite(target);
                boolean expected = policy.allowsClient(ANN, verb, target);
                boolean reaches = policy.allowsClientAnyUnder(ANN, verb, target);
                assertThat(scope.of(path))
                        .as("%s, %s: %s", own, anonymous, path)
                        .isEqualTo(expected ? Visibility.ALL : reaches ? Visibility.WAY : Visibility.NOTHING);
                allowed += expected ? 1 : 0;
            }
        }
        assertThat(allowed)
                .as("both allowed and denied requests are frequent")
                .isBetween(CASES / 20, CASES - CASES / 10);
    }

    private static AccessPolicy policy(List<Permission> own, List<Permission> anonymous) {
        return new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of("own"), false)),
                Map.of("own", new Role("own", own), Role.ANONYMOUS, new Role(Role.ANONYMOUS, anonymous)),
                Map.of());
    }

    private static Visibility expected(AccessPolicy policy, String path) {
        if (policy.allowsClient(ANN, Action.READ, Resource.path(path))) {
            return Visibility.ALL;
        }
        return policy.allowsClientAnyUnder(ANN, Action.READ, Resource.path(path)) && !Resource.isTerminalPath(path)
                ? Visibility.WAY
                : Visibility.NOTHING;
    }

    private List<Permission> randomRules() {
        List<Permission> rules = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            rules.add(Permission.parse(
                    random.nextInt(10) == 0
                            ? "lock election:orders"
                            : VERBS.get(random.nextInt(VERBS.size())) + SCOPES.get(random.nextInt(SCOPES.size()))));
        }
        return rules;
    }

    private String path() {
        StringBuilder path = new StringBuilder();
        for (int i = random.nextInt(5); i > 0; i--) {
            path.append('/').append(LEVELS.get(random.nextInt(LEVELS.size())));
        }
        return path.isEmpty() ? "/" : path.toString();
    }
}
