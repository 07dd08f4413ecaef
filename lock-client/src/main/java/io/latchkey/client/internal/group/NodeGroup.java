package io.latchkey.client.internal.group;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.DGroup;
import io.latchkey.client.GroupListener;
import io.latchkey.client.GroupView;
import io.latchkey.client.Membership;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.recipe.RecipePath;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SessionListener;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.WatchEvent;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.watch.TreeWatches;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A group stored as a znode whose children are the members. */
public final class NodeGroup implements DGroup {
    private final SharedClientState core;
    private final TreeWatches trees;
    private final RecipePath recipePath;

    public NodeGroup(SharedClientState core, TreeWatches trees, String name) {
        this.core = core;
        this.trees = trees;
        this.recipePath = new RecipePath(core.options().lockRoot(), "_groups", name);
    }

    @Override
    public String name() {
        return recipePath.name();
    }

    private GroupMember member(byte[] data, boolean rejoins) {
        return new GroupMember(core, recipePath, GroupMember.check(data), rejoins);
    }

    @Override
    public CompletionStage<Membership> joinAsync(byte[] data) {
        return member(data, true).async();
    }

    @Override
    public CompletionStage<Membership> joinOnceAsync(byte[] data) {
        return member(data, false).async();
    }

    @Override
    public Membership join(byte[] data) throws InterruptedException {
        return member(data, true).await();
    }

    @Override
    public Membership joinOnce(byte[] data) throws InterruptedException {
        return member(data, false).await();
    }

    @Override
    public GroupView members() {
        return new MemberCache(core, trees, recipePath, null);
    }

    @Override
    public GroupView members(GroupListener listener, Executor executor) {
        Objects.requireNonNull(listener, "listener");
        Objects.requireNonNull(executor, "executor");
        return new MemberCache(core, trees, recipePath, new MemberNotifier(core, listener, executor));
    }

    @Override
    public String toString() {
        return "DGroup[" + name() + "]";
    }

    /**
     * Maintains a local copy of a group. The watch is set before the first listing, and a connection reports a change
     * before any response that reflects it, so responses and events are applied in arrival order. Each new connection
     * rereads everything, and members that are no longer found have left.
     */
    private static final class MemberCache implements GroupView {
        private static final Logger LOG = LoggerFactory.getLogger(NodeGroup.class);
        private static final long RETRY_MILLIS = 200;
        private static final byte[] NO_DATA = {};

        private final SharedClientState core;
        private final TreeWatches trees;
        private final String path;
        private final @Nullable MemberNotifier notifier;
        private final Map<String, byte[]> members = new ConcurrentHashMap<>();
        private final CompletableFuture<Void> ready = new CompletableFuture<>();
        private final Consumer<@Nullable WatchEvent> watcher = this::onEvent;
        private final SessionListener sessionListener = (state, serverSession) -> {
            if (state != ConnectionState.CONNECTED) {
                pause();
            }
            if (state == ConnectionState.CLOSED) {
                end();
            }
        };
        private volatile boolean live;
        private volatile boolean closed;
        // The following fields are confined to the event loop.
        private int round;
        private int awaited;
        private boolean denied;

        MemberCache(
                SharedClientState core, TreeWatches trees, RecipePath recipePath, @Nullable MemberNotifier notifier) {
            this.core = core;
            this.trees = trees;
            this.path = recipePath.path();
            this.notifier = notifier;
            core.onLoop(() -> {
                core.session().addListener(sessionListener);
                trees.add(path, watcher);
                if (core.session().state() == ConnectionState.CLOSED) {
                    end();
                }
            });
        }

        private void end() {
            ready.completeExceptionally(ClientExceptions.unavailable(core, "group " + path, ResultCode.CLOSED));
        }

        private void pause() {
            round++;
            live = false;
        }

        private void onEvent(@Nullable WatchEvent event) {
            if (closed) {
                return;
            }
            if (event == null) {
                load();
            } else if (event.path().length() > path.length() + 1) {
                String id = event.path().substring(path.length() + 1);
                if (event.kind() == WatchEvent.EventType.DELETED) {
                    remove(id);
                } else if (id.indexOf('/') < 0) {
                    int mine = round;
                    core.session().submit(ZkRequest.readNode(path + "/" + id, null), null, outcome -> {
                        if (mine == round) {
                            onRead(id, outcome);
                        }
                    });
                }
            }
        }

        private void load() {
            int mine = ++round;
            live = false;
            core.session()
                    .submit(ZkRequest.listChildren(path, null), core.session().serverSession(), outcome -> {
                        if (mine != round || closed) {
                            return;
                        }
                        if (outcome.ok() || outcome.code() == ResultCode.NO_NODE) {
                            readAll(mine, outcome.ok() ? outcome.get() : List.of());
                        } else {
                            retryLoad(outcome.code());
                        }
                    });
        }

        private void readAll(int mine, List<String> ids) {
            Set<String> met = new HashSet<>(ids);
            List.copyOf(members.keySet()).stream()
                    .filter(id -> !met.contains(id))
                    .forEach(this::remove);
            awaited = ids.size();
            for (String id : ids) {
                core.session()
                        .submit(
                                ZkRequest.readNode(path + "/" + id, null),
                                core.session().serverSession(),
                                outcome -> {
                                    if (mine == round) {
                                        awaited--;
                                        onRead(id, outcome);
                                        completeIf(mine);
                                    }
                                });
            }
            completeIf(mine);
        }

        private void completeIf(int mine) {
            if (mine == round && awaited == 0 && !closed) {
                live = true;
                denied = false;
                ready.complete(null);
                publish();
            }
        }

        private void onRead(String id, RequestResult<ZkRequest.NodeData> outcome) {
            if (closed) {
                return;
            }
            if (outcome.ok()) {
                byte @Nullable [] data = outcome.get().data();
                members.put(id, data == null ? NO_DATA : data);
                publish();
            } else if (outcome.code() == ResultCode.NO_NODE) {
                remove(id);
            } else {
                retryLoad(outcome.code());
            }
        }

        private void remove(String id) {
            if (members.remove(id) != null) {
                publish();
            }
        }

        /** Reloads after a pause, or on the next connection if this one is lost. */
        private void retryLoad(ResultCode code) {
            pause();
            if (code == ResultCode.NO_AUTH && !denied) {
                denied = true;
                LOG.warn("cannot read group {}: {}; keeping the last members and retrying", path, code.description());
            }
            if (code != ResultCode.CONNECTION_LOST && code != ResultCode.SESSION_EXPIRED && code != ResultCode.CLOSED) {
                int mine = round;
                core.loop().after(RETRY_MILLIS, () -> {
                    if (mine == round && !closed) {
                        load();
                    }
                });
            }
        }

        private void publish() {
            if (notifier != null && ready.isDone()) {
                notifier.submit(Map.copyOf(members));
            }
        }

        @Override
        public Map<String, byte[]> snapshot() {
            return Collections.unmodifiableMap(Map.copyOf(members));
        }

        @Override
        public boolean isLive() {
            return live;
        }

        @Override
        public CompletionStage<Void> ready() {
            return core.callbacks().publish(ready);
        }

        @Override
        public void close() {
            closed = true;
            if (notifier != null) {
                notifier.close();
            }
            core.onLoop(() -> {
                pause();
                core.session().removeListener(sessionListener);
                trees.remove(path, watcher);
            });
        }
    }
}
