package io.latchkey.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Role;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The content and retention of the audit log. */
@Tag("e2e")
class AuditWriteRuleTest {
    private static final int KEPT = 3;
    private static final Caller ED = new RequestAttribution("ed", "192.0.2.7", RequestAttribution.HTTP).caller();

    private final Leader leader = new Leader(
            new ClientPortAuthorizer(), new AuditWriteRule(new PendingStores(new DraftRecords()), KEPT, Map.of()));

    private static void createUser(Leader leader, String name, String role) {
        leader.in(0).as(new RequestAttribution("ann", "192.0.2.1", RequestAttribution.HTTP).caller());
        leader.submit(new Request.Multi(AccessChange.plan(
                leader.tree(), change -> change.put(new User(name, "hash", null, List.of(role), false)))));
    }

    private static void publish(Leader leader, String... paths) {
        leader.in(0).as(ED);
        List<Request> ops = new ArrayList<>();
        for (String path : paths) {
            ops.add(
                    leader.tree().node(path) == null
                            ? new Request.Create(path, new byte[0], Acl.OPEN, CreateMode.PERSISTENT)
                            : new Request.SetData(path, new byte[0], Request.ANY_VERSION));
        }
        assertThat(leader.submit(new Request.Multi(ops)).error()).isEqualTo(ErrorCode.OK);
    }

    private static List<String> targets(Leader leader) {
        return AuditTrail.newest(leader.tree(), record -> true, Integer.MAX_VALUE).stream()
                .map(AuditRecord::target)
                .toList();
    }

    @Test
    void a_removed_waiter_is_distinguished_from_a_force_release() {
        createUser(leader, "ann", Role.ADMIN);
        publish(leader, "/latchkey/forced-releases");
        for (boolean held : List.of(true, false)) {
            byte[] record =
                    ("{\"path\": \"/a\", \"session\": \"1\", \"held\": " + held + "}").getBytes(StandardCharsets.UTF_8);
            leader.submit(new Request.Create(
                    "/latchkey/forced-releases/", record, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        }
        assertThat(AuditTrail.newest(leader.tree(), record -> true, 2))
                .extracting(record -> record.action() + " " + record.json().getString("detail"))
                .containsExactly("remove waiter /a (session 0x1)", "force release /a (session 0x1)");
    }

    @Test
    void a_record_without_names_gets_them_from_the_token_and_then_from_its_revocation() {
        createUser(leader, "ann", Role.ADMIN);
        Token token = new Token("7", "ci", "", "hash", List.of(Role.ADMIN), "ann", "", 1, 0, false);
        AuditRecord earlier = new AuditRecord(0, 0, 0, JsonObject.of("who", "token 7", "target", "members"));
        for (AccessChange.Plan step :
                List.<AccessChange.Plan>of(change -> change.put(token), change -> change.removeToken("7"))) {
            leader.submit(new Request.Multi(AccessChange.plan(leader.tree(), step)));
            TokenNames names = new TokenNames(leader.tree(), AccessStore.read(leader.tree()));
            assertThat(names.complete(earlier).json().getString("whoName")).isEqualTo("ci");
        }
    }

    @Test
    void deleting_the_entry_of_another_session_on_the_client_port_is_recorded() {
        createUser(leader, "ann", Role.ADMIN);
        Role anonymous = new Role(Role.ANONYMOUS, List.of(Permission.parse("write path:/app")));
        leader.submit(new Request.Multi(AccessChange.plan(leader.tree(), change -> change.put(anonymous))));
        leader.open(1).open(2).in(1).as(Leader.ANONYMOUS_CALLER).create("/app");
        List<String> names = List.of("lock-0000000001", "latch-0000000002", "lease-0000000003", "instance");
        names.forEach(name -> leader.create("/app/" + name, CreateMode.EPHEMERAL));
        leader.delete("/app/lock-0000000001");
        leader.in(2).as(new Caller(List.of(new Id("ip", "192.0.2.9")), false));
        leader.delete("/app/instance");
        leader.delete("/app/latch-0000000002");
        leader.as(ClientPortAuthorizer.withIdentity(Leader.ANONYMOUS_CALLER, Identity.user("ann")));
        leader.delete("/app/lease-0000000003");

        assertThat(AuditTrail.newest(leader.tree(), record -> record.target().equals("lock"), KEPT))
                .extracting(record -> record.kind() + " " + record.json().getString("detail"))
                .containsExactly("NAMESPACES /app (session 0x1)", "CHANGES /app (session 0x1)");
    }

    @Test
    void newest_records_are_retained_and_clients_cannot_modify_them() {
        for (String name : List.of("ann", "ben", "cid", "dan", "eve")) {
            createUser(leader, name, Role.ADMIN);
        }
        assertThat(targets(leader)).containsExactly("user eve", "user dan", "user cid");
        assertThat(leader.tree().node(AuditTrail.PATH).childNames()).hasSize(KEPT);

        leader.open(1).in(1).as(ClientPortAuthorizer.withIdentity(Leader.ANONYMOUS_CALLER, Identity.user("ann")));
        for (Request forbidden : List.of(
                new Request.Delete(AuditTrail.path(4), Request.ANY_VERSION),
                new Request.SetData(AuditTrail.path(4), new byte[0], Request.ANY_VERSION),
                new Request.SetData(AuditTrail.PATH, new byte[0], Request.ANY_VERSION))) {
            assertThat(leader.submit(forbidden)).isEqualTo(new Result.Failed(ErrorCode.NO_AUTH));
        }
        assertThat(targets(leader)).containsExactly("user eve", "user dan", "user cid");
    }

    @Test
    @Tag("access-61")
    void config_changes_do_not_evict_administration_records() {
        Leader busy = new Leader(new AuditWriteRule(
                new PendingStores(new DraftRecords()),
                AuditTrail.NEWEST_RETAINED,
                Map.of(AuditRetentionClass.ADMINISTRATION, 2, AuditRetentionClass.CHANGES, 3)));
        for (String name : List.of("ann", "ben", "cid")) {
            createUser(busy, name, Role.ADMIN);
        }
        publish(busy, "/config", "/config/orders", "/config/orders/a");
        for (int i = 0; i < AuditTrail.NEWEST_RETAINED + 10; i++) {
            publish(busy, "/config/orders/a");
        }
        List<String> targets = targets(busy);
        assertThat(targets)
                .hasSize(AuditTrail.NEWEST_RETAINED + 5)
                .endsWith("config:orders/a", "config:orders/a", "config:orders/a", "user cid", "user ben");
        assertThat(busy.tree().node(AuditTrail.PATH).childCount()).isEqualTo(targets.size());

        List<AuditRecord> all = AuditTrail.after(busy.tree(), AuditPosition.START, Integer.MAX_VALUE);
        assertThat(all.subList(0, 4))
                .extracting(record -> record.number() + " " + record.target())
                .as("evicted records are reported as a gap")
                .containsExactly("1 audit trail", "2 user ben", "3 user cid", "12 audit trail");
        assertThat(all.get(3).json().getString("result")).isEqualTo("records 4 to 12 are no longer retained");
        assertThat(AuditTrail.after(busy.tree(), AuditPosition.of(all.get(all.size() - 3)), Integer.MAX_VALUE))
                .isEqualTo(all.subList(all.size() - 2, all.size()));
    }

    @Test
    @Tag("access-61")
    void large_release_yields_few_records_that_list_all_keys() {
        Leader large = new Leader(
                new AuditWriteRule(new PendingStores(new DraftRecords()), AuditTrail.NEWEST_RETAINED, Map.of()));
        createUser(large, "ann", Role.ADMIN);
        publish(large, "/config", "/config/orders");
        String[] keys = IntStream.range(0, 1_000)
                .mapToObj(i -> "/config/orders/limit." + i)
                .toArray(String[]::new);
        publish(large, keys);
        List<AuditRecord> records = AuditTrail.newest(large.tree(), record -> record.concernsKey("orders/limit.7"), 10);
        assertThat(records).singleElement().satisfies(record -> {
            assertThat(record.isAbout("config:orders/limit.7")).isTrue();
            assertThat(record.json().getString("target")).isEqualTo("config:orders/");
            assertThat(record.json().getString("detail")).contains(" keys: limit.0, limit.1, ");
            assertThat(record.filterKeys("orders/limit.7"::equals).json().getString("detail"))
                    .isEqualTo("1 key: limit.7");
            assertThat(record.filterKeys("orders/other"::equals)).isNull();
        });
        assertThat(AuditTrail.newest(large.tree(), record -> true, 100)).hasSizeLessThan(10);
        for (String key : List.of("orders/limit.0", "orders/limit.999")) {
            assertThat(AuditTrail.newest(large.tree(), record -> record.concernsKey(key), 10))
                    .hasSize(1);
        }
    }

    /** The rule of earlier releases, which has one retention class and the same record numbering. */
    private static final class EarlierRule implements WriteRule {
        @Override
        public List<Txn> additionalTxns(DataTree before, Txn op, Context context) {
            ZNode trail = before.node(AuditTrail.PATH);
            if (trail == null || !(op instanceof Txn.SetData set) || !set.path().startsWith("/config/")) {
                return List.of();
            }
            byte[] record = ("{\"who\":\"ed\",\"from\":\"\",\"door\":\"http\",\"action\":\"change\",\"target\":\""
                            + Resource.path(set.path()) + "\",\"result\":\"done\"}")
                    .getBytes(StandardCharsets.UTF_8);
            List<Txn> txns = new ArrayList<>();
            txns.add(new Txn.Create(
                    AuditTrail.path(trail.createCount()), record, AccessChange.SERVER_ONLY, NodeKind.PERSISTENT, 0));
            String oldest = AuditTrail.path(trail.createCount() - KEPT);
            if (before.node(oldest) != null) {
                txns.add(new Txn.Delete(oldest));
            }
            return txns;
        }
    }

    /** During an upgrade, servers of both releases may lead in turn. */
    @Test
    void retention_stays_bounded_when_old_and_new_releases_alternate_as_leader() {
        Leader now = new Leader(new AuditWriteRule(
                new PendingStores(new DraftRecords()),
                KEPT,
                Map.of(AuditRetentionClass.ADMINISTRATION, 2, AuditRetentionClass.CHANGES, 1)));
        for (String name : List.of("ann", "ben", "cid", "dan")) {
            createUser(now, name, Role.ADMIN);
        }
        publish(now, "/config", "/config/orders", "/config/orders/a");
        Leader earlier = new Leader(new EarlierRule());
        earlier.continueFrom(now);
        for (int i = 0; i < 5; i++) {
            publish(earlier, "/config/orders/a");
        }
        now.continueFrom(earlier);
        for (int i = 0; i < 2 * KEPT; i++) {
            publish(now, "/config/orders/a");
        }
        ZNode trail = now.tree().node(AuditTrail.PATH);
        assertThat(trail.childCount()).isEqualTo(KEPT + 2 + 1);
        assertThat(targets(now))
                .containsExactly(
                        "config:orders/a",
                        "config:orders/a",
                        "config:orders/a",
                        "config:orders/a",
                        "user cid",
                        "user ben");
    }
}
