package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.audit.AuditTrail;
import io.latchkey.server.audit.AuditWriteRule;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One team's creator-only ACL must not lock other teams out of the znodes that they share. */
class SharedParentsTest {
    private static final List<Acl> MAIL_ONLY = List.of(new Acl(Acl.ALL, new Id("digest", "mail:hash")));

    private final Leader leader = new Leader(
            new ClientPortAuthorizer(), new AuditWriteRule(new PendingStores(new DraftRecords()), 10, Map.of()));

    @BeforeEach
    void createAdministrator() {
        leader.open(1);
        change(change -> change.put(new User("root", "hash", null, List.of(Role.ADMIN), false)));
    }

    private void change(AccessChange.Plan plan) {
        leader.in(0).as(Caller.SERVER);
        assertThat(submit(new Request.Multi(AccessChange.plan(leader.tree(), plan))))
                .isEqualTo(ErrorCode.OK);
    }

    private void authenticateWithRule(String user, String rule) {
        change(change -> change.put(new Role(user, List.of(Permission.parse(rule)))));
        change(change -> change.put(new User(user, null, null, List.of(user), false)));
        authenticate(user);
    }

    private void authenticate(String user) {
        Caller connection = new Caller(List.of(new Id("ip", "192.0.2.1"), new Id("digest", user + ":hash")), false);
        leader.in(1).as(ClientPortAuthorizer.withIdentity(connection, Identity.user(user)));
    }

    private ErrorCode submit(Request request) {
        return leader.submit(request).error();
    }

    private ErrorCode acquire(String queue, List<Acl> acl) {
        return submit(
                new Request.Acquire(List.of(new Request.NewEntry(queue, 4, "_c_0af3-lock-", null)), acl, false, false));
    }

    private ErrorCode open(String path) {
        return submit(new Request.SetAcl(path, Acl.OPEN, Request.ANY_VERSION));
    }

    @ParameterizedTest
    @CsvSource({
        "lock prod/mail/,            /locks/prod/mail,     lock prod/pay/,            /locks/prod/pay",
        "lock election:prod/mail,    /elections/prod/mail, lock election:prod/pay,    /elections/prod/pay",
        "lock election:,             /elections/mail,      lock election:,            /elections/pay",
        "write path:/apps/prod/mail, /apps/prod/mail,      write path:/apps/prod/pay, /apps/prod/pay"
    })
    void an_acl_applies_only_within_the_rules_of_its_creator(String rule, String own, String otherRule, String other) {
        authenticateWithRule("mail", rule);
        assertThat(acquire(own + "/a", MAIL_ONLY)).isEqualTo(ErrorCode.OK);
        assertThat(leader.tree().node(own).acl()).isEqualTo(MAIL_ONLY);

        authenticateWithRule("pay", otherRule);
        assertThat(acquire(other + "/a", Acl.OPEN)).isEqualTo(ErrorCode.OK);
    }

    @Test
    void only_an_administrator_can_repair_an_existing_acl() {
        // The ACL of a client that administers the path is stored as requested.
        change(change -> change.put(new User("mail", null, null, List.of(Role.ADMIN), false)));
        authenticate("mail");
        submit(new Request.Create("/elections", null, MAIL_ONLY, CreateMode.PERSISTENT));
        submit(new Request.Create("/elections/old", null, MAIL_ONLY, CreateMode.PERSISTENT));
        authenticateWithRule("pay", "write path:/");
        assertThat(acquire("/elections/pay", Acl.OPEN)).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(open("/elections")).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(leader.delete("/elections/old").error()).isEqualTo(ErrorCode.NO_AUTH);

        authenticate("root");
        assertThat(open("/latchkey")).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(open(AccessStore.ROOT)).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(leader.delete("/elections/old").error()).isEqualTo(ErrorCode.OK);
        assertThat(open("/elections")).isEqualTo(ErrorCode.OK);
        assertThat(AuditTrail.newest(leader.tree(), record -> true, 1))
                .extracting(record -> record.principal() + " " + record.action() + " " + record.target())
                .containsExactly("root change ACL path:/elections");

        authenticate("pay");
        assertThat(acquire("/elections/pay", Acl.OPEN)).isEqualTo(ErrorCode.OK);
    }
}
