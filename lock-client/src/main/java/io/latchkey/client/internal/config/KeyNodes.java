package io.latchkey.client.internal.config;

import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of the znodes that a write depends on, either read or assumed. It may be wrong, in which case the server
 * rejects the {@link EditPlan}. Confined to the event loop.
 */
final class KeyNodes {
    private final SharedClientState core;
    /** The znode versions of the existing keys, folders and history nodes, by path. */
    private final Map<String, Integer> versions = new HashMap<>();

    private final Set<String> withValue = new HashSet<>();
    private final Set<String> withChildren = new HashSet<>();
    private final Set<String> missingParents = new HashSet<>();

    private KeyNodes(SharedClientState core) {
        this.core = core;
    }

    /** Assumes that the parents exist and the keys do not. */
    static KeyNodes assumeMissing(SharedClientState core) {
        return new KeyNodes(core);
    }

    /** Assumes that the edit's condition holds. Returns null if a transaction cannot verify that. */
    static @Nullable KeyNodes assumeExpected(SharedClientState core, KeyEdit edit) {
        KeyNodes nodes = new KeyNodes(core);
        if (edit.condition() instanceof KeyCondition.Absent) {
            return nodes;
        }
        String path = edit.key().path();
        nodes.withValue.add(path);
        nodes.versions.put(path, 0);
        if (edit.condition() instanceof KeyCondition.Version expected) {
            String history = KeyHistoryNode.of(core, path);
            if (history == null) {
                nodes.versions.put(path, expected.number());
            } else if (expected.number() > 0) {
                nodes.versions.put(history, expected.number() - 1);
            } else {
                return null; // No operation checks that the history node does not exist.
            }
        }
        return nodes;
    }

    /** Reads the current state. It reads no values, so it needs only write permission and is not audited as a read. */
    static void read(
            SharedClientState core,
            List<KeyEdit> edits,
            Consumer<KeyNodes> then,
            BiConsumer<KeyEdit, ResultCode> otherwise) {
        new KeyNodes(core).new Reader(then, otherwise).start(edits);
    }

    boolean exists(KeyPath key) {
        return versions.containsKey(key.path());
    }

    boolean hasValue(KeyPath key) {
        return withValue.contains(key.path());
    }

    /** Children that the client may not read are not included. */
    boolean hasChildren(KeyPath key) {
        return withChildren.contains(key.path());
    }

    boolean isMissingParent(String path) {
        return missingParents.contains(path);
    }

    /** Known only for keys with an expected version. */
    boolean hasHistory(KeyPath key) {
        return !versioningPath(key).equals(key.path());
    }

    /** Returns the key's version, or empty if it has no value. */
    OptionalInt version(KeyPath key) {
        return hasValue(key) ? OptionalInt.of(nodeVersion(key) + (hasHistory(key) ? 1 : 0)) : OptionalInt.empty();
    }

    /** Returns a check that an existing key or folder is still in this state. */
    ZkRequest<Boolean> checkUnchanged(KeyPath key) {
        return ZkRequest.checkNode(versioningPath(key), nodeVersion(key));
    }

    private int nodeVersion(KeyPath key) {
        return versions.getOrDefault(versioningPath(key), 0);
    }

    private String versioningPath(KeyPath key) {
        String history = KeyHistoryNode.of(core, key.path());
        return history != null && versions.containsKey(history) ? history : key.path();
    }

    private final class Reader {
        private final Consumer<KeyNodes> then;
        private final BiConsumer<KeyEdit, ResultCode> otherwise;
        /** Includes one for {@link #start}, because a request can fail immediately. */
        private int pending = 1;

        private boolean failed;

        Reader(Consumer<KeyNodes> then, BiConsumer<KeyEdit, ResultCode> otherwise) {
            this.then = then;
            this.otherwise = otherwise;
        }

        void start(List<KeyEdit> edits) {
            KeyEdit first = edits.get(0);
            submit(ZkRequest.sync(first.key().root()), outcome -> isFound(first, outcome));
            Set<String> parents = new HashSet<>();
            for (KeyEdit edit : edits) {
                for (String parent : edit.key().parents()) {
                    if (!edit.deletes() && parents.add(parent)) {
                        readParent(edit, parent);
                    }
                }
                readKey(edit);
            }
            countDown();
        }

        private void readParent(KeyEdit edit, String path) {
            submit(ZkRequest.nodeExists(path, null), outcome -> {
                // An ACL can hide a parent and still allow the write.
                if (outcome.code() != ResultCode.NO_AUTH && !isFound(edit, outcome)) {
                    missingParents.add(path);
                }
            });
        }

        private void readKey(KeyEdit edit) {
            submit(ZkRequest.nodeExists(edit.key().path(), null), outcome -> {
                if (isFound(edit, outcome)) {
                    onKey(edit, outcome.get());
                }
            });
            String history = KeyHistoryNode.of(core, edit.key().path());
            if (history != null && edit.condition() instanceof KeyCondition.Version) {
                submit(ZkRequest.nodeExists(history, null), outcome -> {
                    if (isFound(edit, outcome)) {
                        versions.put(history, outcome.get().version());
                    }
                });
            }
        }

        private void onKey(KeyEdit edit, NodeStat stat) {
            String path = edit.key().path();
            versions.put(path, stat.version());
            if (stat.children() > 0) {
                withChildren.add(path);
            }
            if (stat.dataLength() > 0) {
                withValue.add(path);
            } else if (edit.deletes() || !(edit.condition() instanceof KeyCondition.Any)) {
                // A Stat does not distinguish a folder from an empty value.
                submit(ZkRequest.readNode(path, null), outcome -> {
                    if (outcome.code() == ResultCode.NO_AUTH) {
                        onValueDenied(edit, stat);
                    } else if (isFound(edit, outcome) && outcome.get().data() != null) {
                        withValue.add(path);
                    }
                });
            }
        }

        /** A client without read permission is also denied if the znode has just received a value. */
        private void onValueDenied(KeyEdit edit, NodeStat before) {
            submit(ZkRequest.nodeExists(edit.key().path(), null), outcome -> {
                if (outcome.ok() && outcome.get().mzxid() == before.mzxid()) {
                    fail(edit, ResultCode.NO_AUTH);
                } else {
                    fail(edit, ResultCode.BAD_VERSION);
                }
            });
        }

        /** Returns whether the request succeeded, and fails the read on any error other than a missing znode. */
        private boolean isFound(KeyEdit edit, RequestResult<?> outcome) {
            if (!outcome.ok() && outcome.code() != ResultCode.NO_NODE) {
                fail(edit, outcome.code());
            }
            return outcome.ok();
        }

        private void fail(KeyEdit edit, ResultCode code) {
            failed = true;
            otherwise.accept(edit, code);
        }

        private <R> void submit(ZkRequest<R> request, Consumer<RequestResult<R>> handler) {
            pending++;
            core.session().submit(request, null, outcome -> {
                if (!failed) {
                    handler.accept(outcome);
                    countDown();
                }
            });
        }

        private void countDown() {
            if (--pending == 0 && !failed) {
                then.accept(KeyNodes.this);
            }
        }
    }
}
