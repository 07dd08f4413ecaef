package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigConflictException;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.PublishOptions;
import io.latchkey.client.internal.config.EditPlan.Purpose;
import io.latchkey.client.internal.config.EditPlan.Step;
import io.latchkey.client.internal.config.EditSender.Outcome;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Applies edits in one transaction. A release first reads the {@link KeyNodes}. A single edit assumes them instead,
 * which saves a round trip and keeps writes to an existing key in order. If the server finds another state, the attempt
 * reads and plans again. A transaction is never resent after a lost response. Confined to the event loop.
 */
final class EditAttempt {
    private static final int ROUNDS_MAX = 16;
    private static final int IMPOSSIBLE_VERSION = -2;
    /** The errors of an authorized operation on a znode that is in another state than planned. */
    private static final Set<ResultCode> OTHER_STATE =
            Set.of(ResultCode.NO_NODE, ResultCode.NODE_EXISTS, ResultCode.BAD_VERSION, ResultCode.NOT_EMPTY);

    /**
     * A successful write.
     *
     * @param zxid 0 if there was nothing to change
     * @param nodeVersion the znode version of the last key written
     */
    record Applied(long zxid, int nodeVersion) {
        static final Applied NOTHING = new Applied(0, 0);
    }

    private final SharedClientState core;
    private final List<KeyEdit> edits;
    private final EditSender sender;
    private final Consumer<Applied> then;
    private final Consumer<LatchkeyException> otherwise;
    /** The paths whose deletion failed because of children, which may be hidden from this client. */
    private final Set<String> folders = new HashSet<>();
    /** The keys for which the server has authorized a write. */
    private final Set<KeyPath> writable = new HashSet<>();

    private boolean release;
    private int rounds;

    EditAttempt(
            SharedClientState core,
            List<KeyEdit> edits,
            PublishOptions options,
            Consumer<Applied> then,
            Consumer<LatchkeyException> otherwise) {
        this.core = core;
        this.edits = edits;
        this.sender = new EditSender(
                core,
                options,
                edits.stream()
                        .anyMatch(edit -> edit.deletes() && edit.key().key().contains("/")));
        this.then = then;
        this.otherwise = otherwise;
    }

    void startRelease() {
        release = true;
        readAndPlan();
    }

    void startSingle() {
        KeyNodes assumed = KeyNodes.assumeExpected(core, edits.get(0));
        if (assumed == null) {
            readAndPlan();
        } else {
            sendAssuming(assumed, core.session().maySupportExtension());
        }
    }

    /** @param checkHistory whether to verify that an unconditional deletion concerns a key, and not an empty folder */
    private void sendAssuming(KeyNodes assumed, boolean checkHistory) {
        KeyEdit edit = edits.get(0);
        List<Step> steps = EditPlan.of(edits, assumed, folders);
        if (checkHistory && edit.deletes() && edit.condition() instanceof KeyCondition.Any) {
            String history = KeyHistoryNode.of(core, edit.key().path());
            if (history != null) {
                steps.add(new Step(Purpose.HAD_VALUE, edit, ZkRequest.checkNode(history, EditPlan.ANY_VERSION)));
            }
        }
        requireWritable(unproven(assumed), () -> sender.send(steps, outcome -> onAssumed(edit, assumed, outcome)));
    }

    /** Handles the wrong assumptions that need no read. */
    private void onAssumed(KeyEdit edit, KeyNodes assumed, Outcome outcome) {
        Purpose purpose = outcome.step().purpose();
        ResultCode code = outcome.code();
        if (code == ResultCode.NO_NODE && purpose == Purpose.DELETE) {
            then.accept(Applied.NOTHING);
        } else if (code == ResultCode.NO_NODE
                && purpose == Purpose.UPDATE
                && edit.condition() instanceof KeyCondition.Any) {
            writable.add(edit.key());
            sendAssuming(KeyNodes.assumeMissing(core), false);
        } else if (code == ResultCode.BAD_VERSION && purpose == Purpose.CONDITION) {
            conflict(edit, "it has a different version");
        } else if (code == ResultCode.NO_AUTH && purpose == Purpose.HAD_VALUE) {
            sendAssuming(assumed, false); // An ACL can hide the history and still allow the deletion.
        } else {
            onOutcome(outcome);
        }
    }

    private void readAndPlan() {
        if (edits.stream().anyMatch(edit -> !edit.deletes())) {
            core.session().createChroot();
        }
        KeyNodes.read(core, edits, this::plan, (edit, code) -> {
            if (code == ResultCode.CONNECTION_LOST || OTHER_STATE.contains(code)) {
                retry(edit, code);
            } else if (code == ResultCode.NO_AUTH) {
                requireWritable(
                        List.of(edit),
                        () -> otherwise.accept(new LatchkeyException(
                                "key " + edit.key().key() + ": " + code.description()
                                        + "; this write also requires read permission on the key",
                                null,
                                code.rejection())));
            } else {
                otherwise.accept(sender.failure(edit.key(), code));
            }
        });
    }

    private void plan(KeyNodes nodes) {
        for (KeyEdit edit : edits) {
            if (!edit.condition().holds(nodes.version(edit.key()))) {
                onConditionFailed(edit, nodes);
                return;
            }
        }
        List<Step> steps = EditPlan.of(edits, nodes, folders);
        requireWritable(unproven(nodes), () -> {
            if (steps.isEmpty()) {
                then.accept(Applied.NOTHING);
            } else {
                sender.send(steps, this::onOutcome);
            }
        });
    }

    private void onConditionFailed(KeyEdit edit, KeyNodes nodes) {
        if (nodes.hasValue(edit.key())) {
            conflict(
                    edit, edit.condition() instanceof KeyCondition.Absent ? "it exists" : "it has a different version");
        } else if (!release && edit.deletes() && !nodes.hasHistory(edit.key())) {
            // Unlike a release, a single deletion can report that there is no such key.
            requireWritable(List.of(edit), () -> then.accept(Applied.NOTHING));
        } else {
            conflict(edit, "it does not exist");
        }
    }

    private void onOutcome(Outcome outcome) {
        KeyEdit edit = outcome.step().edit();
        if (outcome.code() == ResultCode.OK) {
            Object reply = outcome.reply();
            then.accept(new Applied(outcome.zxid(), reply instanceof NodeStat stat ? stat.version() : 0));
        } else if (outcome.code() == ResultCode.NOT_EMPTY
                && folders.add(edit.key().path())) {
            readAndPlan(); // At most once per key.
        } else if (OTHER_STATE.contains(outcome.code())) {
            retry(edit, outcome.code());
        } else {
            otherwise.accept(sender.failure(outcome));
        }
    }

    private void retry(KeyEdit edit, ResultCode cause) {
        if (++rounds < ROUNDS_MAX) {
            readAndPlan();
        } else if (cause == ResultCode.CONNECTION_LOST) {
            otherwise.accept(sender.failure(edit.key(), ResultCode.UNAVAILABLE));
        } else if (cause == ResultCode.NO_NODE
                && !core.options().servers().chroot().isEmpty()) {
            fail(edit, "the chroot of the connect string must exist, or the client must have permission to create it");
        } else {
            fail(edit, "giving up after repeated conflicts with concurrent creations and deletions");
        }
    }

    /**
     * Returns the edits whose denial would not fail the transaction: a deletion of an absent key has no operation, and
     * the server creates a folder instead of an empty value for a client that may write only under the key.
     */
    private List<KeyEdit> unproven(KeyNodes nodes) {
        List<KeyEdit> unproven = new ArrayList<>(0);
        for (KeyEdit edit : edits) {
            byte[] data = edit.data();
            if (!writable.contains(edit.key())
                    && (data == null ? !nodes.hasValue(edit.key()) : (data.length == 0 && !nodes.exists(edit.key())))) {
                unproven.add(edit);
            }
        }
        return unproven;
    }

    /**
     * Has the server check the guard and the permissions, with writes that cannot succeed. Without this, a denied write
     * could be reported as an absent key, because a value that the client may not read can appear as a folder.
     */
    private void requireWritable(List<KeyEdit> unproven, Runnable allowed) {
        if (unproven.isEmpty()) {
            allowed.run();
            return;
        }
        List<Outcome> outcomes = new ArrayList<>();
        for (KeyEdit edit : unproven) {
            String path = edit.key().path();
            Step probe = edit.deletes()
                    ? new Step(Purpose.DELETE, edit, ZkRequest.deleteNode(path, IMPOSSIBLE_VERSION))
                    : new Step(Purpose.UPDATE, edit, ZkRequest.writeNode(path, null, IMPOSSIBLE_VERSION));
            sender.send(List.of(probe), outcome -> {
                outcomes.add(outcome);
                if (outcomes.size() == unproven.size()) {
                    onProbed(outcomes, allowed);
                }
            });
        }
    }

    private void onProbed(List<Outcome> outcomes, Runnable allowed) {
        for (Outcome outcome : outcomes) {
            if (outcome.code() == ResultCode.CONNECTION_LOST) {
                retry(outcome.step().edit(), outcome.code());
                return;
            } else if (!OTHER_STATE.contains(outcome.code())) {
                otherwise.accept(sender.failure(outcome));
                return;
            }
            writable.add(outcome.step().edit().key());
        }
        allowed.run();
    }

    /** A denial takes precedence, because callers retry after a conflict. */
    private void conflict(KeyEdit edit, String found) {
        String expected = edit.condition() instanceof KeyCondition.Version version
                ? "version " + version.number()
                : "the key to be absent";
        String message = "key " + edit.key().key() + ": expected " + expected + ", but " + found
                + (release ? "; no part of the release was applied" : "");
        requireWritable(List.of(edit), () -> otherwise.accept(new ConfigConflictException(message)));
    }

    private void fail(KeyEdit edit, String reason) {
        otherwise.accept(new LatchkeyException("key " + edit.key().key() + ": " + reason));
    }
}
