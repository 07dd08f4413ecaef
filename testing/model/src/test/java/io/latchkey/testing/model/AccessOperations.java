package io.latchkey.testing.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Changes roles, and rotates, revokes and replaces credentials. */
final class AccessOperations {
    private static final List<Actor> MANAGED = List.of(Actor.BOB, Actor.CAL, Actor.EVE, Actor.BOT);

    static final List<Operation> ALL = List.of(
            new Operation("change role", 10, (run, random) -> changeRole(run, random, Run.pick(random, MANAGED))),
            new Operation("rotate", 4, AccessOperations::rotate),
            new Operation("revoke", 3, AccessOperations::revoke),
            new Operation("reinstate", 14, AccessOperations::reinstate));

    private static final String ACCESS = "/api/v1/access";
    private static final String JSON = "Content-Type: application/json\r\n";
    private static final String PASSWORD = "correct horse battery";
    private static final List<String> ALL_NAMESPACES = List.of("shop", "bank");

    private AccessOperations() {}

    static void createAccounts(Run run) {
        run.accounts.put(
                Actor.ANN, new Account("", "", "", false, false, ALL_NAMESPACES, ALL_NAMESPACES, ALL_NAMESPACES));
        assertThat(putUser(run, Actor.ANN, false) && issueToken(run, Actor.ANN)).isTrue();
        assertThat(run.inspect("PUT", ACCESS + "/roles/anonymous", new JsonObject().put("rules", new JsonArray()))
                        .isSuccess())
                .isTrue();
        for (Actor actor : MANAGED) {
            run.accounts.put(actor, new Account("", "", "", false, false, List.of(), List.of(), List.of()));
            List<String> scopes = actor == Actor.EVE ? List.of("shop/db", "bank/db") : ALL_NAMESPACES;
            assertThat(grant(run, actor, scopes, scopes, actor == Actor.BOB ? scopes : List.of())
                            && (actor == Actor.BOT || putUser(run, actor, false))
                            && issueToken(run, actor))
                    .isTrue();
        }
    }

    /** Returns whether the change was applied. Only a full server may reject it. */
    private static boolean administer(Run run, Response response) {
        Invariant.OUTCOMES.check(
                response.isSuccess() || run.percentUsed() > 100,
                () -> "an administrator's request failed with " + response);
        return response.isSuccess();
    }

    private static JsonArray roles(Actor actor) {
        return new JsonArray().add(actor == Actor.ANN ? "admin" : "of-" + actor.userName());
    }

    private static boolean putUser(Run run, Actor actor, boolean disabled) {
        JsonObject user = new JsonObject()
                .put("password", PASSWORD)
                .put("roles", roles(actor))
                .put("disabled", disabled);
        return administer(run, run.inspect("PUT", ACCESS + "/users/" + actor.userName(), user));
    }

    /** People use personal access tokens, so that no request pays for a password hash. */
    private static boolean issueToken(Run run, Actor actor) {
        JsonObject token = new JsonObject().put("name", "token-" + run.nextId());
        token = actor == Actor.BOT ? token.put("roles", roles(actor)) : token.put("personal", true);
        return requestSecret(run, actor, ACCESS + "/tokens", token);
    }

    /** Creates or rotates the actor's token with the password of its creator, and uses the secret from now on. */
    private static boolean requestSecret(Run run, Actor actor, String path, JsonObject body) {
        String basic = Base64.getEncoder()
                .encodeToString((actor.person().userName() + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        Response response = run.exchange("POST", path, "Authorization: Basic " + basic + "\r\n" + JSON, body.encode());
        if (!administer(run, response)) {
            return false;
        }
        String id = response.json().getString("id");
        run.accounts.put(
                actor,
                run.accounts
                        .get(actor)
                        .withToken(
                                actor == Actor.BOT ? "token " + id : actor.userName(),
                                id,
                                response.json().getString("token")));
        return true;
    }

    private static boolean grant(
            Run run, Actor actor, List<String> reads, List<String> writes, List<String> administers) {
        JsonArray rules = new JsonArray().add("lock lock:");
        reads.forEach(scope -> rules.add("read config:" + scope));
        writes.forEach(scope -> rules.add("write config:" + scope));
        administers.forEach(scope -> rules.add("administer config:" + scope));
        run.trace.add("    " + actor.userName() + " gets " + rules);
        if (!administer(
                run,
                run.inspect("PUT", ACCESS + "/roles/of-" + actor.userName(), new JsonObject().put("rules", rules)))) {
            return false;
        }
        Account old = run.accounts.get(actor);
        run.accounts.put(
                actor,
                new Account(
                        old.name(),
                        old.tokenId(),
                        old.token(),
                        old.valid(),
                        old.disabled(),
                        reads,
                        writes,
                        administers));
        return true;
    }

    static void changeRole(Run run, Random random, Actor actor) {
        List<String> reads = new ArrayList<>();
        List<String> writes = new ArrayList<>();
        List<String> administers = new ArrayList<>();
        for (String namespace : ALL_NAMESPACES) {
            // From no access, through access to the prefix "db", to administration.
            int level = random.nextInt(9);
            if (level >= 1) {
                reads.add(level <= 2 ? namespace + "/db" : namespace);
            }
            if (level >= 2 && level != 3) {
                writes.add(level <= 4 ? namespace + "/db" : namespace);
            }
            if (level >= 7) {
                administers.add(namespace);
            }
        }
        grant(run, actor, reads, writes, administers);
    }

    /** The account keeps its name, so later operations check that its drafts, approvals and history remain its own. */
    private static void rotate(Run run, Random random) {
        Actor actor = Run.pick(random, MANAGED);
        Account before = run.accounts.get(actor);
        String path = ACCESS + "/tokens/" + before.tokenId();
        Actor unauthorized = Run.pick(random, MANAGED);
        Invariant.OUTCOMES.check(
                !run.send(unauthorized, "POST", path + "/rotate", JSON, "{}").isSuccess(),
                () -> unauthorized.userName() + " rotated the token of " + actor.userName());
        if (!before.valid()) {
            Invariant.REVOKED.check(
                    !run.inspect("POST", path + "/rotate", new JsonObject()).isSuccess(),
                    () -> "a revoked token was rotated");
            return;
        }
        String moving = openLease(run, actor);
        String staying = openLease(run, actor);
        for (int rotations = 1 + random.nextInt(2); rotations > 0; rotations--) {
            run.trace.add("    " + actor.userName() + " gets a new secret");
            if (moving == null || staying == null || !requestSecret(run, actor, path + "/rotate", new JsonObject())) {
                return; // The server is full.
            }
        }
        Account after = run.accounts.get(actor);
        Invariant.OUTCOMES.check(
                after.tokenId().equals(before.tokenId()) && renews(run, after, moving) && renews(run, before, staying),
                () -> "the secrets do not have the same identity during the overlap");
        if (administer(run, run.inspect("DELETE", path + "/overlap", null))) {
            Invariant.OUTCOMES.check(renews(run, after, moving), () -> "a lease with the new secret was lost");
            Invariant.REVOKED.check(!renews(run, before, moving), () -> "the previous secret is still accepted");
            checkLeaseIsRevoked(run, actor, staying);
        }
        List.of(moving, staying).forEach(lease -> run.send(actor, "DELETE", "/api/v1/leases/" + lease, "", ""));
    }

    static String openLease(Run run, Actor actor) {
        boolean ignoresToken = run.writesToFollowerWithoutUsers();
        String lease = run.send(actor, "POST", "/api/v1/leases", JSON, "{\"ttlMs\":40000}")
                .json()
                .getString("lease");
        if (ignoresToken && lease != null) {
            // Like a lease that predates the first user, this one is bound to a credential by its first use.
            Invariant.OUTCOMES.check(renews(run, run.accounts.get(actor), lease), () -> "a new lease was not renewed");
        }
        return lease;
    }

    private static boolean renews(Run run, Account account, String lease) {
        String authorization = "Authorization: Bearer " + account.token() + "\r\n";
        return run.exchange("PUT", "/api/v1/leases/" + lease + "/keep-alive", authorization, "")
                .isSuccess();
    }

    private static void revoke(Run run, Random random) {
        Actor actor = Run.pick(random, MANAGED);
        Account account = run.accounts.get(actor);
        boolean disables = actor != Actor.BOT && random.nextBoolean();
        if (!account.valid()) {
            return;
        }
        run.trace.add("    " + actor.userName() + (disables ? " is disabled" : " loses the token"));
        try (HttpConnection stream = new HttpConnection(run.server.httpPort())) {
            Namespace namespace = Run.pick(random, run.namespaces);
            String events = namespace.path() + "/events";
            Map<String, String> head =
                    stream.open("GET", events, "Authorization: Bearer " + account.token() + "\r\n", "");
            run.covered.add("GET " + events);
            String lease = openLease(run, actor);
            boolean revoked = disables
                    ? putUser(run, actor, true)
                    : administer(run, run.inspect("DELETE", ACCESS + "/tokens/" + account.tokenId(), null));
            if (revoked) {
                // Fails with a timeout unless the revocation closes the stream.
                run.disclosures.check(actor, events, stream.readBody(head).text());
                run.accounts.put(actor, account.revoked(disables));
                checkLeaseIsRevoked(run, actor, lease);
            }
        } catch (IOException e) {
            throw new Violation(Invariant.REVOKED, "the event stream did not end: " + e);
        }
    }

    /** The lease expires in real time, which the model does not wait for. No credential can renew it until then. */
    private static void checkLeaseIsRevoked(Run run, Actor owner, String lease) {
        for (Actor actor : List.of(owner, Actor.ANN)) {
            Response renewal = run.send(actor, "PUT", "/api/v1/leases/" + lease + "/keep-alive", "", "");
            Invariant.REVOKED.check(
                    !renewal.isSuccess(), () -> actor.userName() + " renewed the lease of a revoked credential");
        }
    }

    private static void reinstate(Run run, Random random) {
        Actor actor = Run.pick(random, MANAGED);
        if (!run.accounts.get(actor).valid() && run.percentUsed() < 100) {
            run.trace.add("    " + actor.userName() + " gets a new token");
            assertThat((actor == Actor.BOT || putUser(run, actor, false)) && issueToken(run, actor))
                    .isTrue();
        }
    }
}
