package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Warns if a plan undoes an override, a rollback or the withdrawal of a rollout, which its source may not contain yet. A
 * declared plan must not undo a rollback, because it runs unattended after every commit.
 */
record EmergencyWarnings(ApiClient client, ChangePlan plan, boolean dryRun, Consumer<String> notes) {
    private static final int RELEASES_PER_PAGE = 200;
    private static final int DELETED_KEYS_MAX = 10_000;

    void check() throws InterruptedException {
        if (plan.changes().isEmpty()) {
            return;
        }
        try {
            checkReleases(keysByLastChange());
            checkRollouts();
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE || e.exitCode() == ExitCode.CONFLICT) {
                throw e;
            } else if (e.exitCode() != ExitCode.NOT_FOUND) { // A new namespace has no history.
                warn("cannot check whether the plan undoes an override or a rollback: " + e.getMessage());
            }
        }
    }

    /** Groups the keys that the plan changes by the zxid of their last change, which may be a deletion. */
    private NavigableMap<Long, List<String>> keysByLastChange() throws InterruptedException {
        NavigableMap<Long, List<String>> byZxid = new TreeMap<>();
        Set<String> added = new HashSet<>();
        for (ChangePlan.Step step : plan.changes()) {
            RemoteValues.Value current = step.current();
            if (current == null) {
                added.add(step.key());
            } else {
                byZxid.computeIfAbsent(current.zxid(), any -> new ArrayList<>()).add(step.key());
            }
        }
        if (!added.isEmpty()) {
            String deleted = plan.to().namespaceApiPath() + "/deleted?limit=" + DELETED_KEYS_MAX;
            for (JsonNode deletion : client.getAll(deleted, "keys").path("keys")) {
                String key = deletion.path("key").asText();
                if (added.contains(key)) {
                    byZxid.computeIfAbsent(deletion.path("zxid").asLong(), any -> new ArrayList<>())
                            .add(key);
                }
            }
        }
        return byZxid;
    }

    private void checkReleases(NavigableMap<Long, List<String>> replaced) throws InterruptedException {
        long oldestZxid = Long.MAX_VALUE;
        int before = Integer.MAX_VALUE;
        while (before > 0 && replaced.lowerKey(oldestZxid) != null) {
            JsonNode page = get("/releases?limit=" + RELEASES_PER_PAGE + "&before=" + before);
            for (JsonNode release : page.path("releases")) {
                oldestZxid = release.path("zxid").asLong();
                List<String> keys = replaced.get(oldestZxid);
                String kind = release.path("kind").asText();
                if (keys != null && kind.equals("OVERRIDE")) {
                    warn(undoes(keys, release));
                } else if (keys != null && kind.equals("ROLLBACK")) {
                    checkRollback(keys, release);
                }
            }
            before = page.path("next").asInt();
        }
    }

    private void checkRollback(List<String> keys, JsonNode release) throws InterruptedException {
        Set<String> rolledBack = new HashSet<>(keys);
        List<String> repeated = new ArrayList<>();
        for (ChangePlan.Step step : plan.changes()) {
            if (rolledBack.contains(step.key()) && isWithdrawn(step)) {
                repeated.add(step.key());
            }
        }
        if (repeated.isEmpty()) {
            return;
        }
        String message = undoes(repeated, release);
        if (plan.declaration() != null) {
            String namespace = plan.to().namespace();
            message += ". Revert the change in the source, or first undo the rollback with: latchkey rollback "
                    + KeyName.shellQuote(namespace) + " --release "
                    + release.path("number").asText();
            if (!dryRun) {
                throw new CliException(ExitCode.CONFLICT, namespace + ": " + message + ". Nothing was changed");
            }
        }
        warn(message);
    }

    /** Returns whether the key's last change, which is a rollback, has withdrawn the step's value or deletion. */
    private boolean isWithdrawn(ChangePlan.Step step) throws InterruptedException {
        String history = new KeyName(plan.to().namespace(), step.key()).apiPath("history");
        JsonNode revisions = client.get(history).path("revisions");
        int current = revisions.path(0).path("version").asInt();
        // A rollback that deletes the key restores no version.
        int restored = revisions.path(0).path("restores").asInt(Math.max(0, current - 2));
        for (JsonNode revision : revisions) {
            int version = revision.path("version").asInt();
            if (version > restored && version < current) {
                byte[] value = revision.path("kind").asText().equals("DELETE")
                        ? null
                        : ValueFormatter.bytes(client.get(history + "?version=" + version));
                if (Arrays.equals(value, step.value())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String undoes(List<String> keys, JsonNode release) {
        return "changing " + Table.abbreviate(keys) + " undoes the "
                + release.path("kind").asText().toLowerCase(Locale.ROOT) + " by "
                + release.path("author").asText() + " in release "
                + release.path("number").asText()
                + reason(release.path("comment").asText());
    }

    /** Only the latest rollout that a user has aborted, or that was rolled back, retains its values. */
    private void checkRollouts() throws InterruptedException {
        for (Rollout listed : Rollout.list(client, plan.to())) {
            Set<String> keys = Set.copyOf(listed.keys());
            if (!listed.isRetryable()
                    || listed.state().equals("cancelled")
                    || plan.changes().stream().noneMatch(step -> keys.contains(step.key()))) {
                continue;
            }
            List<String> repeated = listed.reload(client).keysWithValuesOf(plan.changes());
            Rollout.Event end = listed.outcome();
            if (!repeated.isEmpty()) {
                // An instance's reason can quote the value.
                warn("changing " + Table.abbreviate(repeated) + " repeats rollout " + listed.number() + ", which was "
                        + listed.state().replace('-', ' ') + " (" + end.summary() + ")"
                        + reason(end.cause().isEmpty() ? end.reason() : ""));
            }
        }
    }

    private JsonNode get(String path) throws InterruptedException {
        return client.get(plan.to().namespaceApiPath() + path);
    }

    private static String reason(String comment) {
        return comment.isEmpty() ? "" : ": " + comment;
    }

    private void warn(String text) {
        notes.accept("WARNING: " + plan.to().namespace() + ": " + text);
    }
}
