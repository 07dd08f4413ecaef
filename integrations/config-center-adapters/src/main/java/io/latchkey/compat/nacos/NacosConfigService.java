package io.latchkey.compat.nacos;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.ClientNamespaceView;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.server.change.ConfigChange;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.server.config.validation.FormatDeclaringWrite;
import io.latchkey.server.config.validation.FormatSettings;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.delivery.HeldKeys;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and writes configuration for Nacos clients, independently of their protocol. Confined to the event loop. */
record NacosConfigService(ConfigContentService contents, HttpLoopContext loop) {
    /** Clients repeat a listen request without a pause while a key is {@link #withheld}, and time it out after 3 s. */
    static final long WITHHELD_PAUSE_MS = 1_000;

    /**
     * A value as Nacos clients receive it.
     *
     * @param type the format, as named by Nacos
     */
    record NacosValue(byte[] value, String md5, String type) {}

    /**
     * A value that a client publishes.
     *
     * @param casMd5 the MD5 of the value to replace, or empty for any
     * @param type the format as named by Nacos, or empty
     */
    record Publication(ConfigKey key, String content, String casMd5, String type) {}

    private void requireWrite(AuthenticatedCaller caller, ConfigKey key) {
        Resource target = Resource.key(key.namespace(), key.key());
        if (!caller.isAllowed(Action.WRITE, target)) {
            loop.passwords().audit().deniedWrites().record(caller.attribution(), target, "");
            throw ProblemException.notAllowed("permission denied for '" + key.namespace() + "/" + key.key() + "'");
        }
    }

    /** @throws ProblemException if there is none, or not for the asker */
    NacosValue read(DataTree tree, ClientDescriptor requester, ConfigKey key) {
        contents.reader(tree, requester).require(key);
        ClientNamespaceView namespace = contents.namespace(tree, key.namespace(), requester);
        byte[] value = namespace == null ? null : namespace.value(key.key());
        if (value == null) {
            throw ProblemException.notFound("'" + key.key() + "' not found in '" + key.namespace() + "'");
        }
        return new NacosValue(value, contents.md5(value), type(tree, key));
    }

    /** Returns the Nacos format name, which determines whether clients notify their per-property listeners. */
    static String type(DataTree tree, ConfigKey key) {
        ValueFormat format = FormatSettings.formatOf(tree, key);
        boolean isPage = key.key().toLowerCase(Locale.ROOT).matches(".*\\.html?");
        return format != ValueFormat.ANY ? format.externalName() : isPage ? "html" : "text";
    }

    /** Clients send no MD5 for empty content. */
    private boolean matchesMd5(byte @Nullable [] value, String md5) {
        boolean none = value == null || value.length == 0;
        return (none && md5.isEmpty()) || (value != null && contents.md5(value).equals(md5));
    }

    /** Returns the keys for which the client has a different value. */
    List<NacosKey> changed(DataTree tree, ClientDescriptor requester, Collection<ListenedKey> listened) {
        Map<String, @Nullable ClientNamespaceView> namespaces = new HashMap<>();
        List<NacosKey> changed = new ArrayList<>();
        for (ListenedKey each : listened) {
            String name = each.key().namespace();
            if (!namespaces.containsKey(name)) {
                namespaces.put(name, contents.namespace(tree, name, requester));
            }
            ClientNamespaceView namespace = namespaces.get(name);
            byte[] value = namespace == null ? null : namespace.value(each.key().name());
            if (!matchesMd5(value, each.md5())) {
                changed.add(each.key());
            }
        }
        return changed;
    }

    /** Returns why the client must keep its value of a key instead of treating it as deleted, or null. */
    static @Nullable Withheld withheld(DataTree tree, ClientDescriptor requester, ListenedKey listened) {
        String namespace = listened.key().namespace();
        return listened.md5().isEmpty()
                ? null
                : new HeldKeys(List.of(listened.key().name()))
                        .check(
                                tree,
                                namespace,
                                key -> requester.caller().at(tree).canReadKey(namespace, key));
    }

    /** @throws ProblemException if the key is {@link #withheld} */
    static void requireAvailable(DataTree tree, ClientDescriptor requester, ListenedKey listened) {
        Withheld reason = withheld(tree, requester, listened);
        if (reason != null) {
            throw ProblemException.withheld(reason, listened.key().namespace());
        }
    }

    /** Completes with false if the current value is not the one that the client expects. */
    Future<Boolean> publish(DataTree tree, AuthenticatedCaller caller, Publication wanted) {
        byte[] value = wanted.content().getBytes(StandardCharsets.UTF_8);
        int bytesMax = loop.config().limits().valueBytesMax();
        if (value.length == 0) {
            throw ProblemException.badRequest("content is required");
        } else if (value.length > bytesMax) {
            throw ProblemException.tooLarge(
                    "the value has " + value.length + " bytes, which exceeds the limit of " + bytesMax);
        }
        ConfigKey key = wanted.key();
        requireWrite(caller, key);
        String known = wanted.casMd5();
        WriteCondition condition = WriteCondition.NONE;
        if (!known.isEmpty()) {
            if (!caller.at(tree).acls().mayRead(key)) {
                loop.reader(tree, caller).require(key); // The comparison would confirm a guess of the value.
            }
            ConfigKeyEntry live = new ConfigTree(tree).get(key);
            if (live != null && !contents.md5(live.value()).equals(known)) {
                return Future.succeededFuture(false);
            }
            // Nacos creates a missing key whatever the MD5 is. Dubbo relies on this for its first mapping.
            condition = live == null
                    ? WriteCondition.ABSENT
                    : WriteCondition.version(live.newest().version());
        }
        ValueFormat type = ValueFormat.fromName(wanted.type());
        return write(
                caller,
                new FormatDeclaringWrite(
                        new KeyWrite(key, value, condition),
                        key,
                        type == null || type == ValueFormat.TEXT ? ValueFormat.ANY : type));
    }

    /** Deletes a key, doing nothing if it is missing. */
    Future<Boolean> remove(DataTree tree, AuthenticatedCaller caller, ConfigKey key) {
        requireWrite(caller, key);
        return new ConfigTree(tree).has(key)
                ? write(caller, new KeyWrite(key, null, WriteCondition.NONE))
                : Future.succeededFuture(true);
    }

    private Future<Boolean> write(AuthenticatedCaller caller, ConfigWrite write) {
        Note note = new Note(caller.isAuthenticated() ? caller.identity().toString() : "", "", 0);
        ConfigChange change =
                new ConfigChange(write, Provenance.of(note, caller.attribution()), caller.authority(), caller.caller());
        return loop.withTimeout(loop.renderRejection(loop.writer().perform(change), caller, write))
                .map(done -> true)
                .recover(failure -> failure instanceof ConfigWriteException rejection
                                && rejection.reason() == ConfigFailureReason.CONDITION_FAILED
                        ? Future.succeededFuture(false)
                        : Future.failedFuture(failure));
    }
}
