package io.latchkey.cli.files;

import io.latchkey.cli.config.publish.Attribution;
import io.latchkey.cli.config.publish.ChangePlan;
import io.latchkey.cli.config.publish.PlanOptions;
import io.latchkey.cli.config.publish.PlanPreview;
import io.latchkey.cli.config.publish.ReleaseParts;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.WantedChange;
import io.latchkey.server.api.draft.DraftDetail;
import io.latchkey.server.api.draft.DraftList;
import io.latchkey.server.api.draft.DraftsRequest;
import io.latchkey.server.config.draft.DraftWrite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Saves a change plan as drafts that are reviewed together. Existing drafts are never replaced. */
final class DraftBatch {
    private DraftBatch() {}

    /** Checks all plans before it saves any. */
    static CommandResult saveAll(ApiClient client, List<ChangePlan> plans, PlanOptions options, Consumer<String> notes)
            throws InterruptedException {
        List<List<ChangePlan.Step>> steps = new ArrayList<>();
        for (ChangePlan plan : plans) {
            steps.add(unsaved(client, plan));
        }
        List<DraftList.Entry> all = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < plans.size(); i++) {
            KeyName target = plans.get(i).to();
            PlanPreview.of(client, plans.get(i)).noteExistingDocuments(options.values(), notes);
            List<DraftList.Entry> drafts = save(client, target, steps.get(i), options.attribution());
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
        for (ChangePlan.Step step : plan.changes()) {
            byte[] value = step.value();
            bytes += value == null ? 0 : value.length;
            KeyName key = new KeyName(plan.to().namespace(), step.key());
            if (!existing.contains(step.key())) {
                unsaved.add(step);
            } else if (!isSame(client.get(key.apiPath("drafts"), DraftDetail.class), step)) {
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
            client.get(namespace.namespaceApiPath() + "/drafts", DraftList.class)
                    .drafts()
                    .forEach(each -> keys.add(each.draft().key()));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) { // A new namespace has no drafts.
                throw e;
            }
        }
        return keys;
    }

    private static boolean isSame(DraftDetail saved, ChangePlan.Step step) {
        return saved.draft().base() == step.version()
                && Arrays.equals(saved.after().bytes(), step.value());
    }

    private static List<DraftList.Entry> save(ApiClient client, KeyName to, List<ChangePlan.Step> steps, Attribution by)
            throws InterruptedException {
        List<DraftList.Entry> saved = new ArrayList<>();
        for (List<ChangePlan.Step> part : ReleaseParts.request(client, to, steps, by, true)) {
            List<WantedChange> changes = part.stream()
                    .map(step -> WantedChange.of(step.key(), step.value(), (long) step.version()))
                    .toList();
            DraftsRequest body = new DraftsRequest(by.author(), by.comment(), changes, Map.of(), null, null);
            saved.addAll(client.send("POST", to.namespaceApiPath() + "/drafts", body, DraftList.class)
                    .drafts());
        }
        return saved;
    }
}
