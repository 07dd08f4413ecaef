package io.latchkey.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.publish.Attribution;
import io.latchkey.cli.config.publish.ChangePlan;
import io.latchkey.cli.config.publish.PlanOptions;
import io.latchkey.cli.config.publish.PlanPreview;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Saves a change plan as drafts that are reviewed together. Existing drafts are never replaced. */
final class DraftBatch {
    /** A review request is published as one release, whose author and comment are not known yet. */
    private static final int RELEASE_NOTE_BYTES = 200;

    private DraftBatch() {}

    /** Checks all plans before it saves any. */
    static CommandResult saveAll(ApiClient client, List<ChangePlan> plans, PlanOptions options, Consumer<String> notes)
            throws InterruptedException {
        List<List<ChangePlan.Step>> steps = new ArrayList<>();
        for (ChangePlan plan : plans) {
            steps.add(unsaved(client, plan));
        }
        ArrayNode all = Json.array();
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < plans.size(); i++) {
            KeyName target = plans.get(i).to();
            PlanPreview.of(client, plans.get(i)).noteExistingDocuments(options.values(), notes);
            ArrayNode drafts = save(client, target.namespace(), steps.get(i), options.attribution());
            all.addAll(drafts);
            lines.add(target + ": " + drafts.size() + (drafts.size() == 1 ? " draft" : " drafts")
                    + " saved; publish with: latchkey drafts publish " + KeyName.shellQuote(target.namespace()));
        }
        return new CommandResult(all, lines);
    }

    /**
     * Returns the steps that have no identical draft yet, so that rerunning an interrupted command resumes it.
     *
     * @throws CliException if a key has a different draft, or if the drafts would exceed the limits of the namespace
     */
    static List<ChangePlan.Step> unsaved(ApiClient client, ChangePlan plan) throws InterruptedException {
        Set<String> existing = existing(client, plan.to());
        List<ChangePlan.Step> unsaved = new ArrayList<>();
        long bytes = 0;
        for (ChangePlan.Step step : plan.steps()) {
            if (step.kind() == ChangePlan.StepType.KEEP) {
                continue;
            }
            byte[] value = step.value();
            bytes += value == null ? 0 : value.length;
            KeyName key = new KeyName(plan.to().namespace(), step.key());
            if (!existing.contains(step.key())) {
                unsaved.add(step);
            } else if (!isSame(client.get(key.apiPath("drafts")), step)) {
                throw new CliException(
                        ExitCode.CONFLICT,
                        key + " already has a different draft; publish or discard it. Nothing was changed");
            }
        }
        if (existing.size() + unsaved.size() > DraftWrite.DRAFTS_MAX || bytes > DraftWrite.BYTES_MAX) {
            throw new CliException("the namespace would exceed its limit of " + DraftWrite.DRAFTS_MAX + " drafts or "
                    + DraftWrite.BYTES_MAX
                    + " bytes of drafts; save fewer keys at a time, as with copy --only. Nothing was changed");
        }
        return unsaved;
    }

    private static Set<String> existing(ApiClient client, KeyName namespace) throws InterruptedException {
        Set<String> keys = new HashSet<>();
        try {
            client.get(namespace.namespaceApiPath() + "/drafts")
                    .path("drafts")
                    .forEach(draft -> keys.add(draft.path("key").asText()));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) { // A new namespace has no drafts.
                throw e;
            }
        }
        return keys;
    }

    private static boolean isSame(JsonNode draft, ChangePlan.Step step) {
        byte[] value = draft.path("kind").asText().equals("DELETE") ? null : ValueFormatter.bytes(draft.path("after"));
        return draft.path("base").asInt() == step.version() && Arrays.equals(value, step.value());
    }

    private static ArrayNode save(ApiClient client, String namespace, List<ChangePlan.Step> steps, Attribution by)
            throws InterruptedException {
        ArrayNode saved = Json.array();
        for (List<ChangePlan.Step> part :
                split(namespace, steps, by.body().toString().length())) {
            ObjectNode body = by.withOverride(false).body();
            ArrayNode changes = body.putArray("changes");
            for (ChangePlan.Step step : part) {
                byte[] value = step.value();
                ObjectNode change = changes.addObject().put("key", step.key()).put("ifVersion", step.version());
                if (value == null) {
                    change.put("delete", true);
                } else {
                    change.put("valueBase64", Base64.getEncoder().encodeToString(value));
                }
            }
            String path = KeyName.parsePrefix(namespace).namespaceApiPath() + "/drafts";
            client.sendJson("POST", path, body).path("drafts").forEach(saved::add);
        }
        return saved;
    }

    /** @param noteLength the length of the author and comment, which each draft repeats */
    private static List<List<ChangePlan.Step>> split(String namespace, List<ChangePlan.Step> steps, int noteLength) {
        List<List<ChangePlan.Step>> parts = new ArrayList<>();
        long bytes = 0;
        for (ChangePlan.Step step : steps) {
            byte[] value = step.value();
            long size = ReleaseWrite.bytes(
                    new KeyWrite(new ConfigKey(namespace, step.key()), value, WriteCondition.NONE),
                    noteLength + RELEASE_NOTE_BYTES);
            if (parts.isEmpty() || bytes + size > ReleaseWrite.BYTES_MAX) {
                parts.add(new ArrayList<>());
                bytes = 0;
            }
            bytes += size;
            parts.getLast().add(step);
        }
        return parts;
    }
}
