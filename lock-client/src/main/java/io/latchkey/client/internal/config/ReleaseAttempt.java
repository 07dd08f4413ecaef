package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigConflictException;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.PublishOptions;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Changes several keys in one transaction. It first reads which nodes exist, and rereads after a concurrent update. It
 * is never resent after a lost response, whose outcome is unknown. Confined to the event loop.
 */
public final class ReleaseAttempt {
    private static final int ANY = -1;
    private static final int ABSENT = -1;
    private static final int ROUNDS_MAX = 16;

    /**
     * A change to one key.
     *
     * @param data the value, or null to delete the key
     * @param expectedVersion see {@link PublishOptions#expectedVersion}
     */
    public record Change(KeyPath key, byte @Nullable [] data, int expectedVersion) {}

    private final SharedClientState core;
    private final List<Change> changes;
    private final PublishOptions options;
    private final CompletableFuture<Long> result = new CompletableFuture<>();
    /** Deleted keys that have other keys under them. They lose their value but remain as directories. */
    private final Set<String> folders = new HashSet<>();

    private boolean noted;
    private int rounds;

    private ReleaseAttempt(SharedClientState core, Collection<Change> changes, PublishOptions options) {
        this.core = core;
        this.changes = List.copyOf(changes);
        this.options = options;
        this.noted = options.author() != null || !options.comment().isEmpty();
    }

    /** Completes on the event loop with the transaction's zxid, or 0 if nothing changed. */
    public static CompletableFuture<Long> start(
            SharedClientState core, Collection<Change> changes, PublishOptions options) {
        ReleaseAttempt attempt = new ReleaseAttempt(core, changes, options);
        core.onLoop(attempt::readNodes);
        return attempt.result;
    }

    /** Reads all nodes that the changes may affect. */
    private void readNodes() {
        if (++rounds > ROUNDS_MAX) {
            result.completeExceptionally(
                    new LatchkeyException("key " + changes.get(0).key().key()
                            + ": giving up after repeated conflicts with concurrent creations and deletions"));
            return;
        }
        Set<String> paths = new LinkedHashSet<>();
        for (Change change : changes) {
            paths.addAll(change.key().parents());
            paths.add(change.key().path());
            String history = change.expectedVersion() < 0
                    ? null
                    : KeyHistoryNode.of(core, change.key().path());
            if (history != null) {
                paths.add(history);
            }
        }
        Map<String, Boolean> found = new HashMap<>();
        core.session().createChroot();
        core.session().submit(ZkRequest.sync(changes.get(0).key().root()), null, outcome -> {});
        int[] left = {paths.size()};
        for (String path : paths) {
            core.session().submit(ZkRequest.readNode(path, null), null, outcome -> {
                if (outcome.ok()) {
                    found.put(path, outcome.get().data() != null);
                    if (outcome.get().stat().children() > 0) {
                        folders.add(path);
                    }
                } else if (outcome.code() != ResultCode.NO_NODE && !result.isDone()) {
                    fail(outcome.code() == ResultCode.CONNECTION_LOST ? ResultCode.UNAVAILABLE : outcome.code());
                }
                if (--left[0] == 0 && !result.isDone()) {
                    submit(new Plan(found));
                }
            });
        }
    }

    /** The operations of the transaction and their purposes. */
    private final class Plan {
        /** The existing nodes, and whether each has a value. */
        private final Map<String, Boolean> found;

        private final List<ZkRequest<?>> ops = new ArrayList<>();
        /** Maps an operation index to the change that it is a precondition of. */
        private final Map<Integer, Integer> conditions = new HashMap<>();
        /** Maps an operation index to the path that it deletes. */
        private final Map<Integer, String> removed = new HashMap<>();

        private final Set<String> created = new HashSet<>();
        private int writes;

        Plan(Map<String, Boolean> found) {
            this.found = found;
        }

        /** @return the index of a change that is known to be impossible, or -1 if there is none */
        int build() {
            if (options.guard() != null) {
                ops.add(ZkRequest.checkNode(options.guard().path(), ANY));
            }
            for (int i = 0; i < changes.size(); i++) {
                boolean exists = found.getOrDefault(changes.get(i).key().path(), false);
                int expected = changes.get(i).expectedVersion();
                if ((expected == ABSENT && exists) || (expected >= 0 && !exists)) {
                    return i;
                }
                String history = KeyHistoryNode.of(core, changes.get(i).key().path());
                if (expected >= 0) {
                    conditions.put(ops.size(), i);
                    ops.add(
                            history != null && found.containsKey(history)
                                    ? ZkRequest.checkNode(history, expected - 1)
                                    : ZkRequest.checkNode(changes.get(i).key().path(), expected));
                }
            }
            changes.stream().filter(change -> change.data() != null).forEach(this::put);
            changes.stream().filter(change -> change.data() == null).forEach(this::remove);
            return -1;
        }

        private void put(Change change) {
            for (String parent : change.key().parents()) {
                if (!found.containsKey(parent) && created.add(parent)) {
                    ops.add(ZkRequest.createNode(parent, null, ZkRequest.NodeMode.PERSISTENT));
                }
            }
            String path = change.key().path();
            boolean missing = !found.containsKey(path) && created.add(path);
            ops.add(
                    missing
                            ? ZkRequest.createNode(path, change.data(), ZkRequest.NodeMode.PERSISTENT)
                            : ZkRequest.writeNode(path, change.data(), ANY));
            writes++;
        }

        private void remove(Change change) {
            String path = change.key().path();
            if (!found.getOrDefault(path, false)) {
                return;
            }
            removed.put(ops.size(), path);
            ops.add(folders.contains(path) ? ZkRequest.writeNode(path, null, ANY) : ZkRequest.deleteNode(path, ANY));
            writes++;
        }
    }

    private void submit(Plan plan) {
        int impossible = plan.build();
        if (impossible >= 0) {
            conflict(impossible);
        } else if (plan.writes == 0) {
            result.complete(0L);
        } else {
            send(plan, Transaction.multi(plan.ops));
        }
    }

    /** Sends the transaction, without author and comment if the server cannot store them. */
    private void send(Plan plan, ZkRequest<Transaction.MultiReply> multi) {
        if (!noted) {
            core.session().submit(multi, null, outcome -> onResponse(plan, outcome));
            return;
        }
        String author = options.author() == null ? core.owner() : options.author();
        core.session().submit(ZkRequest.withMetadata(author, options.comment(), multi), null, outcome -> {
            if (outcome.code() == ResultCode.UNIMPLEMENTED) {
                noted = false;
                send(plan, multi);
            } else {
                onResponse(plan, outcome);
            }
        });
    }

    private void onResponse(Plan plan, RequestResult<Transaction.MultiReply> outcome) {
        if (!outcome.ok()) {
            fail(outcome.code());
            return;
        }
        Transaction.MultiReply reply = outcome.get();
        Integer condition = plan.conditions.get(reply.failedIndex());
        if (reply.code() == ResultCode.OK) {
            result.complete(outcome.zxid());
        } else if (options.guard() != null && reply.failedIndex() == 0) {
            fail(reply.code() == ResultCode.NO_NODE ? ResultCode.UNGUARDED : reply.code());
        } else if (condition != null
                && (reply.code() == ResultCode.BAD_VERSION || reply.code() == ResultCode.NO_NODE)) {
            conflict(condition);
        } else {
            switch (reply.code()) {
                case NO_NODE, NODE_EXISTS -> readNodes(); // Concurrent update.
                case NOT_EMPTY -> {
                    folders.add(plan.removed.getOrDefault(reply.failedIndex(), ""));
                    readNodes();
                }
                default -> fail(reply.code());
            }
        }
    }

    private void conflict(int change) {
        Change wanted = changes.get(change);
        String what = wanted.expectedVersion() == ABSENT
                ? "the key to be absent, but it exists"
                : "version " + wanted.expectedVersion() + ", but the key has a different version or does not exist";
        result.completeExceptionally(new ConfigConflictException(
                "key " + wanted.key().key() + ": expected " + what + "; no part of the release was applied"));
    }

    /** Fails the release, naming only its first key. */
    private void fail(ResultCode code) {
        result.completeExceptionally(
                PublishOperation.failure(core, changes.get(0).key(), code));
    }
}
