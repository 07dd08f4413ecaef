package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is worked out once for many reads and writes is what the rules say of each. */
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
    /** Reads are looked at more closely, so they are allowed more often. */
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
    void it_says_the_same_as_the_rules() {
        int allowed = 0;
        for (int i = 0; i < CASES / READS; i++) {
            List<Permission> own = some();
            List<Permission> everybodys = some();
            AccessPolicy rights = rights(own, everybodys);
            ReadScope scope = rights.clientReadScope(ANN);
            ReadScope byHttp = rights.httpReadScope(ANN);
            for (int read = 0; read < READS; read++) {
                String path = path();
                Visibility expected = expected(rights, path);
                if (expected != Visibility.NOTHING
                        || !ReadScope.isCommonAncestor(path)) { // above all there is always a way
                    assertThat(scope.of(path))
                            .as("%s, %s: %s", own, everybodys, path)
                            .isEqualTo(expected);
                }
                assertThat(rights.decide(ANN, Action.READ, Resource.path(path)).allowed())
                        .as("what explain says of %s: %s", own, path)
                        .isEqualTo(byHttp.of(path) == Visibility.ALL);
                allowed += expected == Visibility.ALL ? 1 : 0;
            }
        }
        assertThat(allowed).as("both happen often").isBetween(CASES / 10, CASES - CASES / 10);
    }

    @Test
    void of_writes_it_says_the_same_as_the_rules_too() {
        int allowed = 0;
        for (int i = 0; i < CASES / READS; i++) {
            List<Permission> own = some();
            List<Permission> everybodys = some();
            AccessPolicy rights = rights(own, everybodys);
            ActionScope scope = rights.clientWriteScope(ANN);
            for (int write = 0; write < READS; write++) {
                String path = path();
                Resource target = Resource.path(path);
                Action verb = Action.requiredToWrite(target);
                boolean expected = rights.allowsClient(ANN, verb, target);
                boolean reaches = rights.allowsClientAnyUnder(ANN, verb, target);
                assertThat(scope.of(path))
                        .as("%s, %s: %s", own, everybodys, path)
                        .isEqualTo(expected ? Visibility.ALL : reaches ? Visibility.WAY : Visibility.NOTHING);
                allowed += expected ? 1 : 0;
            }
        }
        assertThat(allowed).as("both happen often").isBetween(CASES / 20, CASES - CASES / 10);
    }

    private static AccessPolicy rights(List<Permission> own, List<Permission> everybodys) {
        return new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of("own"), false)),
                Map.of("own", new Role("own", own), Role.ANONYMOUS, new Role(Role.ANONYMOUS, everybodys)),
                Map.of());
    }

    private static Visibility expected(AccessPolicy rights, String path) {
        if (rights.allowsClient(ANN, Action.READ, Resource.path(path))) {
            return Visibility.ALL;
        }
        return rights.allowsClientAnyUnder(ANN, Action.READ, Resource.path(path)) && !Resource.isTerminalPath(path)
                ? Visibility.WAY
                : Visibility.NOTHING;
    }

    private List<Permission> some() {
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
