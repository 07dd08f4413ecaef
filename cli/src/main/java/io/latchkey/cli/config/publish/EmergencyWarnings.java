package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Warns if a plan undoes an override, a rollback or the withdrawal of a rollout, which its source may not contain yet. */
record EmergencyWarnings(ApiClient client, ChangePlan plan, Consumer<String> notes) {
    private static final int RELEASES_PER_PAGE = 200;
    private static final int DELETED_KEYS_MAX = 10_000;

    void print() throws InterruptedException {
        if (plan.changes().isEmpty()) {
            return;
        }
        try {
            checkReleases(keysByLastChange());
            checkRollouts();
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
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
                if (keys != null && (kind.equals("OVERRIDE") || kind.equals("ROLLBACK"))) {
                    warn("changing " + Table.abbreviate(keys) + " undoes the " + kind.toLowerCase(Locale.ROOT)
                            + " by " + release.path("author").asText() + " in release "
                            + release.path("number").asText()
                            + reason(release.path("comment").asText()));
                }
            }
            before = page.path("next").asInt();
        }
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
