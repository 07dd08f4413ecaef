package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Leader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the leader remembers of who may write where. */
class WritePermissionCacheTest {
    private final ClientPortAuthorizer.WriteScopeCache writes = new ClientPortAuthorizer.WriteScopeCache();

    private static AccessPolicy rights(String rule) {
        return new AccessPolicy(
                Map.of("ann", new User("ann", "hash", null, List.of("own"), false)),
                Map.of(
                        "own",
                        new Role("own", List.of(Permission.parse(rule))),
                        Role.ANONYMOUS,
                        new Role("", List.of())),
                Map.of());
    }

    private static Caller signedIn(Identity who) {
        return ClientPortAuthorizer.withIdentity(Leader.NOBODY, who);
    }

    @Test
    void a_changed_rule_counts_at_once_and_each_has_his_own() {
        Caller ann = signedIn(Identity.user("ann"));
        AccessPolicy before = rights("write path:/a");
        assertThat(writes.of(before, ann).of("/a/b")).isEqualTo(Visibility.ALL);
        assertThat(writes.of(before, Leader.NOBODY).of("/a/b")).isEqualTo(Visibility.NOTHING);
        assertThat(writes.of(before, signedIn(Identity.token("ann"))).of("/a/b"))
                .as("a token of the same name")
                .isEqualTo(Visibility.NOTHING);
        assertThat(writes.of(before, ann)).isSameAs(writes.of(before, signedIn(Identity.user("ann"))));
        AccessPolicy after = rights("write path:/b");
        assertThat(writes.of(after, ann).of("/a/b")).isEqualTo(Visibility.NOTHING);
        assertThat(writes.of(after, ann).of("/b")).isEqualTo(Visibility.ALL);
    }

    @Test
    void it_remembers_only_so_many() {
        AccessPolicy rights = rights("write path:/a");
        for (int i = 0; i <= ClientPortAuthorizer.WriteScopeCache.CACHE_SIZE_MAX; i++) {
            writes.of(rights, signedIn(Identity.user("user-" + i)));
            assertThat(writes.remembered()).isLessThanOrEqualTo(ClientPortAuthorizer.WriteScopeCache.CACHE_SIZE_MAX);
        }
        assertThat(writes.of(rights, signedIn(Identity.user("ann"))).of("/a")).isEqualTo(Visibility.ALL);
    }
}
