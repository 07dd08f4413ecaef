package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Leader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The leader's cache of write permissions. */
class WritePermissionCacheTest {
    private final ClientPortAuthorizer.WriteScopeCache writes = new ClientPortAuthorizer.WriteScopeCache();

    private static AccessPolicy policy(String rule) {
        return new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of("own"), false)),
                Map.of(
                        "own",
                        new Role("own", List.of(Permission.parse(rule))),
                        Role.ANONYMOUS,
                        new Role("", List.of())),
                Map.of());
    }

    private static Caller signedIn(Identity identity) {
        return ClientPortAuthorizer.withIdentity(Leader.ANONYMOUS_CALLER, identity);
    }

    @Test
    void cache_is_per_identity_and_invalidated_by_a_policy_change() {
        Caller ann = signedIn(Identity.user("ann"));
        AccessPolicy before = policy("write path:/a");
        assertThat(writes.of(before, ann).of("/a/b")).isEqualTo(Visibility.ALL);
        assertThat(writes.of(before, Leader.ANONYMOUS_CALLER).of("/a/b")).isEqualTo(Visibility.NOTHING);
        assertThat(writes.of(before, signedIn(Identity.token("ann"))).of("/a/b"))
                .as("a token of the same name")
                .isEqualTo(Visibility.NOTHING);
        assertThat(writes.of(before, ann)).isSameAs(writes.of(before, signedIn(Identity.user("ann"))));
        AccessPolicy after = policy("write path:/b");
        assertThat(writes.of(after, ann).of("/a/b")).isEqualTo(Visibility.NOTHING);
        assertThat(writes.of(after, ann).of("/b")).isEqualTo(Visibility.ALL);
    }

    @Test
    void cache_size_is_bounded() {
        AccessPolicy policy = policy("write path:/a");
        for (int i = 0; i <= ClientPortAuthorizer.WriteScopeCache.CACHE_SIZE_MAX; i++) {
            writes.of(policy, signedIn(Identity.user("user-" + i)));
            assertThat(writes.remembered()).isLessThanOrEqualTo(ClientPortAuthorizer.WriteScopeCache.CACHE_SIZE_MAX);
        }
        assertThat(writes.of(policy, signedIn(Identity.user("ann"))).of("/a")).isEqualTo(Visibility.ALL);
    }
}
