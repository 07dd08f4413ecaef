package io.latchkey.testing.model;

import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One request, and the model's prediction of its outcome. The server must reject it if a required reason applies, may
 * reject it if an optional reason does, and must otherwise accept it. Which of several reasons it reports is unspecified.
 */
final class Attempt {
    /** The documented size up to which a rollback or emergency publish succeeds, less the size of one. */
    private static final double CORRECTION_PERCENT_MAX = 119;

    final Run run;
    final Actor actor;
    final Account account;
    final Namespace namespace;

    private final Set<Rejection> required = EnumSet.noneOf(Rejection.class);
    private final Set<Rejection> optional = EnumSet.noneOf(Rejection.class);
    private boolean override;
    private String check;
    private boolean needsCapacity = true;
    private boolean withdraws;
    private Response response;

    Attempt(Run run, Actor actor, Namespace namespace) {
        this.run = run;
        this.actor = actor;
        this.account = run.accounts.get(actor);
        this.namespace = namespace;
        rejectIf(!account.valid(), Rejection.UNAUTHENTICATED);
    }

    Attempt rejectIf(boolean condition, Rejection reason) {
        if (condition) {
            required.add(reason);
        }
        return this;
    }

    Attempt mayRejectIf(boolean condition, Rejection... reasons) {
        if (condition) {
            optional.addAll(List.of(reasons));
        }
        return this;
    }

    /**
     * Sometimes requests to bypass review and a required rollout, which requires permission to administer the
     * namespace.
     */
    Attempt mayOverride(Random random) {
        override = random.nextInt(100) < (administers() ? 35 : 3);
        return rejectIf(override && !administers(), Rejection.FORBIDDEN);
    }

    /** Sometimes requests a validation level. */
    Attempt maySetCheck(Random random) {
        int draw = random.nextInt(12);
        check = draw == 0 ? "warn" : draw == 1 ? "refuse" : null;
        return this;
    }

    boolean administers() {
        return account.administers().contains(namespace.name);
    }

    boolean requestsOverride() {
        return override;
    }

    /** Returns the origin of values that this request itself supplies. */
    Origin origin() {
        boolean approved = override && namespace.policy().review();
        boolean waived = override && namespace.policy().rolloutRequired();
        return new Origin(account.name(), Set.of(), Set.of(), approved, approved || waived, waived, check);
    }

    Attempt writes(Collection<String> keys) {
        return rejectIf(
                !account.canWriteAny(namespace) || !keys.stream().allMatch(key -> account.canWrite(namespace, key)),
                Rejection.FORBIDDEN);
    }

    /** Predicts the review of values that instances will receive. */
    Attempt reviews(Map<String, String> changes, Origin origin) {
        return rejectIf(!changes.isEmpty() && namespace.policy().review() && !origin.approved(), Rejection.UNREVIEWED);
    }

    /** Predicts the rollout requirement for values that instances will receive without steps. */
    Attempt skipsSteps(Map<String, String> changes, Origin origin) {
        return rejectIf(!changes.isEmpty() && !namespace.mayBypassSteps(origin), Rejection.UNSTAGED);
    }

    /** Predicts every check of values that instances will receive without steps. */
    Attempt delivers(Map<String, String> changes, Origin origin) {
        return submits(changes, origin).skipsSteps(changes, origin);
    }

    /** Predicts the permission check, review and validation of values that instances will receive. */
    Attempt submits(Map<String, String> changes, Origin origin) {
        return writes(changes.keySet())
                .reviews(changes, origin)
                .rejectIf(namespace.rejectsAny(changes, origin.check()), Rejection.MALFORMED);
    }

    /** Marks a request that only reads, and therefore needs no memory. */
    Attempt readsOnly() {
        needsCapacity = false;
        return this;
    }

    /** Marks an abort or a pause, which must succeed at either memory limit. */
    Attempt withdraws() {
        needsCapacity = false;
        withdraws = true;
        return this;
    }

    /** Marks a rollback or an emergency publish, which must succeed within the reserve above the data limit. */
    Attempt correctsIf(boolean condition) {
        return condition && !namespace.policy().limited() && run.percentUsed() < CORRECTION_PERCENT_MAX
                ? withdraws()
                : this;
    }

    /** Sends a JSON request, with the override if one was drawn, and returns whether the server accepted it. */
    boolean send(String method, String path, JsonObject body) {
        if (override) {
            body.put("override", true).put("comment", "incident");
        }
        return send(method, path, "Content-Type: application/json\r\n", body.encode());
    }

    boolean send(String method, String path) {
        return send(method, path, "", "");
    }

    /** @param headers complete lines, each ending with CRLF */
    boolean send(String method, String path, String headers, String body) {
        exchange(method, path, headers, body);
        return settle(response.isSuccess(), reason -> reason.status == response.status(), response);
    }

    private void exchange(String method, String path, String headers, String body) {
        response = run.send(
                actor, method, path, headers + (check == null ? "" : "Latchkey-Check: " + check + "\r\n"), body);
        if (response.isSuccess() && path.startsWith("/api/")) {
            run.endings.recordResponse(account, response);
        }
    }

    Response response() {
        return response;
    }

    /**
     * Compares an outcome with the prediction, and returns whether the server accepted the request.
     *
     * @param explains tests whether a reason fits the error that the server reported
     */
    boolean settle(boolean accepted, Predicate<Rejection> explains, Object outcome) {
        if (accepted) {
            required.forEach(
                    reason -> reason.invariant.check(false, () -> "the server accepted a request that is " + reason));
            return true;
        }
        mayRejectIf(needsCapacity && run.isTight(namespace), Rejection.FULL);
        (withdraws && run.isTight(namespace) ? Invariant.WITHDRAWABLE : Invariant.OUTCOMES)
                .check(
                        required.stream().anyMatch(explains)
                                || optional.stream().anyMatch(explains),
                        () -> "the model expects " + (required.isEmpty() ? "success" : required)
                                + ", but the outcome is " + outcome);
        return false;
    }

    /** Like {@link #send}, for a protocol whose status codes do not identify the reason. */
    boolean sendForeign(String method, String path, String headers, String body) {
        exchange(method, path, headers, body);
        return settle(response.isSuccess(), reason -> response.status() < 500, response);
    }

    /** Returns whether the prediction is a certain rejection. */
    boolean mustFail() {
        return !required.isEmpty();
    }
}
