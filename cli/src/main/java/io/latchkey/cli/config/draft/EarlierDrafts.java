package io.latchkey.cli.config.draft;

import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.draft.DraftInfo;
import io.latchkey.server.api.draft.DraftList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The readable drafts of a namespace before a save, for reporting its effect on them. */
record EarlierDrafts(List<DraftInfo> drafts) {
    static EarlierDrafts read(ApiClient client, KeyName name) throws InterruptedException {
        try {
            return new EarlierDrafts(client.get(name.namespaceApiPath() + "/drafts", DraftList.class).drafts().stream()
                    .map(DraftList.Entry::draft)
                    .toList());
        } catch (CliException e) {
            // Saving requires neither an existing namespace nor read permission.
            if (e.exitCode() != ExitCode.NOT_FOUND && !(e instanceof AccessDeniedException)) {
                throw e;
            }
            return new EarlierDrafts(List.of());
        }
    }

    /** Describes the work that the saved draft has replaced. */
    List<String> lossesBy(DraftInfo saved) {
        List<String> losses = new ArrayList<>();
        drafts.stream().filter(draft -> draft.key().equals(saved.key())).forEach(replaced -> {
            if (!replaced.author().equals(saved.author())) {
                losses.add("WARNING: replaced the draft by " + replaced.author());
            }
            if (hasTargets(replaced) && !hasTargets(saved)) {
                losses.add(
                        "WARNING: removed the draft's start time, rollout plan or gray release rules; to keep them, save it again with their options");
            }
        });
        sameRequest(saved)
                .flatMap(draft -> Stream.ofNullable(draft.review().approvedBy()))
                .findFirst()
                .ifPresent(approvers -> losses.add("cleared the approval of " + approvers));
        return losses;
    }

    /** Returns the keys of the saved draft's review request, as shell arguments. */
    String requestKeys(DraftInfo saved) {
        return Stream.concat(Stream.of(saved), sameRequest(saved))
                .map(draft -> KeyName.shellQuote(draft.key()))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private Stream<DraftInfo> sameRequest(DraftInfo saved) {
        return drafts.stream()
                .filter(draft -> draft.review().request().equals(saved.review().request()));
    }

    private static boolean hasTargets(DraftInfo draft) {
        return draft.plan() != null || draft.first() != null;
    }
}
