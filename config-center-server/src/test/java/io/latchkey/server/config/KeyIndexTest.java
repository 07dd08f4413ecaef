package io.latchkey.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.delivery.ProtectedKeys;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The indexes of keys follow the releases instead of scanning the namespace. */
class KeyIndexTest {
    private final Leader leader = new Leader(new RevisionRule(new HistoryLimits(3, 10_000, 4)), new ReleaseRule(8))
            .as(new Caller(List.of(), true));
    private final KeyIndex index = new KeyIndex();

    KeyIndexTest() {
        leader.submit(folder("/config/app"));
    }

    private static Request folder(String path) {
        return new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT);
    }

    private static Request key(String name) {
        return new Request.Create("/config/app/" + name, Leader.bytes("v"), Acl.OPEN, CreateMode.PERSISTENT);
    }

    private ConfigTree config() {
        return new ConfigTree(leader.tree());
    }

    private static List<String> names(List<KeyChange> changes) {
        return changes.stream().map(change -> change.key().key()).toList();
    }

    @Test
    void changed_value_is_found_from_its_release_and_keeps_the_sorted_keys() {
        leader.multi(IntStream.range(0, 100).mapToObj(i -> key("k" + i)).toArray(Request[]::new));
        List<String> sorted = index.under(config(), "app", "");
        long before = leader.tree().zxid();

        leader.setData("/config/app/k7", "new");

        assertThat(index.under(config(), "app", "")).isSameAs(sorted);
        assertThat(ReleasedKeys.after(leader.tree(), "app", release -> release.czxid() <= before))
                .extracting(ReleasedKeys::names)
                .isEqualTo(Set.of("k7"));
        assertThat(names(KeyChangeIndex.changedBy(config(), "app", 0))).containsExactly("k7");
        assertThat(KeyChangeIndex.changedBy(config(), "app", before)).hasSize(99);
    }

    @Test
    void pages_of_children_follow_the_znode() {
        leader.multi(key("c"), key("a"), folder("/config/app/b"), key("b/x"));
        ZNode before = Objects.requireNonNull(config().namespaceNode("app"));
        assertThat(index.under(config(), "app", "")).containsExactly("a", "b/x", "c");
        assertThat(index.childrenAfter(before, "")).containsExactly("a", "b", "c");

        leader.multi(new Request.Delete("/config/app/c", Request.ANY_VERSION), key("d"));

        assertThat(index.childrenAfter(Objects.requireNonNull(config().namespaceNode("app")), "a"))
                .containsExactly("b", "d");
        assertThat(index.childrenAfter(before, "bb")).containsExactly("c");
    }

    @Test
    void release_that_cannot_name_all_of_its_keys_is_not_trusted() {
        leader.create("/config/app/first");
        index.under(config(), "app", "");
        long before = leader.tree().zxid();

        leader.multi(IntStream.range(0, 300)
                .mapToObj(i -> key("k".repeat(3_500) + i))
                .toArray(Request[]::new));

        Release release = ReleaseStore.of(leader.tree(), "app").get(2);
        assertThat(release).isNotNull().extracting(Release::unnamed).isNotEqualTo(0);
        assertThat(index.under(config(), "app", "")).hasSize(301);
        assertThat(KeyChangeIndex.changesAfter(config(), "app", before, 1_000).orElseThrow())
                .hasSize(300);
    }

    @Test
    void indexes_agree_with_a_scan_after_random_changes() {
        Random random = new Random(1);
        List<String> names = List.of("a", "d", "d.x", "d/e", "d/f", "d/f/g", "d0", "z");
        List<ConfigTree> trees = new ArrayList<>();
        for (int step = 0; step < 2_000; step++) {
            String name = names.get(random.nextInt(names.size()));
            String path = "/config/app/" + name;
            leader.submit(
                    switch (random.nextInt(5)) {
                        case 0 -> folder(path);
                        case 1 -> key(name);
                        case 2 -> new Request.Delete(path, Request.ANY_VERSION);
                        case 3 -> new Request.SetData(path, null, Request.ANY_VERSION);
                        default -> new Request.SetData(path, Leader.bytes("v" + step), Request.ANY_VERSION);
                    });
            trees.add(config());
            ConfigTree earlier = trees.get(Math.max(0, step - random.nextInt(30)));
            ConfigTree read = random.nextInt(10) == 0 ? earlier : config();
            if (random.nextBoolean()) {
                List<String> all = KeyIndex.all(read, "app");
                assertThat(index.page(read, "app", name, 100).keys())
                        .isEqualTo(all.stream()
                                .filter(key -> key.compareTo(name) > 0)
                                .toList());
                assertThat(index.under(read, "app", "d"))
                        .isEqualTo(all.stream()
                                .filter(key -> key.matches("d(/.*)?"))
                                .toList());
            }
            long since = earlier.tree().zxid();
            KeyChangeIndex.changesAfter(config(), "app", since, 100)
                    .ifPresent(missed -> assertThat(missed)
                            .isEqualTo(KeyChangeIndex.latest(config(), "app").stream()
                                    .filter(change -> change.revision().zxid() > since)
                                    .toList()));
        }
    }

    @Test
    void fingerprint_changes_with_the_protected_keys_only() {
        List<Acl> secret = List.of(new Acl(Acl.READ, new Id("ip", "10.0.0.1")));
        leader.multi(key("a"), key("b"));
        assertThat(ProtectedKeys.fingerprint(leader.tree(), "app")).isEmpty();

        leader.submit(new Request.SetAcl("/config/app/a", secret, Request.ANY_VERSION));
        String first = ProtectedKeys.fingerprint(leader.tree(), "app");
        leader.setData("/config/app/a", "new");
        assertThat(ProtectedKeys.fingerprint(leader.tree(), "app")).isNotEmpty().isEqualTo(first);

        leader.submit(new Request.SetAcl("/config/app/a", Acl.OPEN, Request.ANY_VERSION));
        leader.submit(new Request.SetAcl("/config/app/b", secret, Request.ANY_VERSION));
        assertThat(ProtectedKeys.fingerprint(leader.tree(), "app")).isNotEmpty().isNotEqualTo(first);
    }
}
