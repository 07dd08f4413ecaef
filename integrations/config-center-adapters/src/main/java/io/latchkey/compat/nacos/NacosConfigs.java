package io.latchkey.compat.nacos;

import io.latchkey.compat.common.Asker;
import io.latchkey.compat.common.Contents;
import io.latchkey.compat.common.SeenNamespace;
import io.latchkey.server.config.CheckedWrite;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigRefusal;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWrite;
import io.latchkey.server.config.ConfigWrite.Condition;
import io.latchkey.server.config.ConfigWriter;
import io.latchkey.server.config.Edit;
import io.latchkey.server.config.FormatSettings;
import io.latchkey.server.config.TypedWrite;
import io.latchkey.server.config.ValueFormat;
import io.latchkey.server.http.support.HttpLoop;
import io.latchkey.server.http.support.Problem;
import io.latchkey.server.http.support.Visitor;
import io.latchkey.server.security.authz.Target;
import io.latchkey.server.security.authz.Verb;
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

/** What clients of Nacos read and change, whatever protocol they speak. Loop only. */
record NacosConfigs(Contents contents, HttpLoop loop) {
    /**
     * A value as these clients get it.
     *
     * @param type as Nacos names formats
     */
    record Found(byte[] value, String md5, String type) {}

    /**
     * A value that a client publishes.
     *
     * @param casMd5  the MD5 of the value that it replaces; empty for any
     * @param some    addresses or a tag of those that are to have it first; empty for all
     * @param dataKey by which the client has encrypted it; empty for none
     * @param type    as Nacos names formats; empty for none
     */
    record Publication(ConfigKey key, String content, String casMd5, String some, String dataKey, String type) {}

    /** Nothing is done for everybody that a client wants for some. */
    private static Problem notForSome() {
        return Problem.badRequest(
                "betaIps and tags are not supported; nothing was changed. For a gray release, use 'latchkey gray"
                        + " start'");
    }

    private static void require(Visitor visitor, Verb verb, ConfigKey key) {
        if (!visitor.may(verb, Target.key(key.namespace(), key.key()))) {
            throw Problem.notAllowed("permission denied for '" + key.namespace() + "/" + key.key() + "'");
        }
    }

    /** @throws Problem if there is none, or not for the asker */
    Found read(DataTree tree, Asker asker, ConfigKey key) {
        Target target = Target.key(key.namespace(), key.key());
        loop.noteRead(tree, target, asker.visitor().may(Verb.READ, target), asker.visitor());
        require(asker.visitor(), Verb.READ, key);
        SeenNamespace namespace = contents.namespace(tree, key.namespace(), asker);
        byte[] value = namespace == null ? null : namespace.value(key.key());
        if (value == null) {
            throw Problem.notFound("'" + key.key() + "' not found in '" + key.namespace() + "'");
        }
        return new Found(value, contents.md5(value), type(tree, key));
    }

    /** As Nacos names it, by which clients know whether to tell their listeners of single properties. */
    static String type(DataTree tree, ConfigKey key) {
        ValueFormat format = FormatSettings.formatOf(tree, key);
        boolean isPage = key.key().toLowerCase(Locale.ROOT).matches(".*\\.html?");
        return format != ValueFormat.ANY ? format.word() : isPage ? "html" : "text";
    }

    /** Clients send no MD5 of an empty text. */
    private boolean has(byte @Nullable [] value, String md5) {
        boolean none = value == null || value.length == 0;
        return (none && md5.isEmpty()) || (value != null && contents.md5(value).equals(md5));
    }

    /** Those of which the client has another value. */
    List<NacosKey> changed(DataTree tree, Asker asker, Collection<NacosKey.Listened> listened) {
        Map<String, @Nullable SeenNamespace> namespaces = new HashMap<>();
        List<NacosKey> changed = new ArrayList<>();
        for (NacosKey.Listened each : listened) {
            String name = each.key().namespace();
            if (!namespaces.containsKey(name)) {
                namespaces.put(name, contents.namespace(tree, name, asker));
            }
            SeenNamespace namespace = namespaces.get(name);
            byte[] value = namespace == null ? null : namespace.value(each.key().name());
            if (!has(value, each.md5())) {
                changed.add(each.key());
            }
        }
        return changed;
    }

    /** Gives false if another value is there than the client wants to replace. */
    Future<Boolean> publish(DataTree tree, Visitor visitor, Publication wanted) {
        byte[] value = wanted.content().getBytes(StandardCharsets.UTF_8);
        int bytesMax = loop.config().limits().valueBytesMax();
        if (!wanted.some().isBlank()) {
            throw notForSome();
        } else if (!wanted.dataKey().isBlank()) {
            throw Problem.badRequest(
                    "encryptedDataKey is not supported, so the value could not be decrypted later; nothing was changed."
                            + " Publish it without the Nacos encryption plugin");
        } else if (value.length == 0) {
            throw Problem.badRequest("content is required");
        } else if (value.length > bytesMax) {
            throw Problem.tooLarge("the value has " + value.length + " bytes, which exceeds the limit of " + bytesMax);
        }
        ConfigKey key = wanted.key();
        require(visitor, Verb.WRITE, key);
        String known = wanted.casMd5();
        Condition condition = Condition.NONE;
        if (!known.isEmpty()) {
            ConfigTree.Entry live = new ConfigTree(tree).get(key);
            if (live == null || !contents.md5(live.value()).equals(known)) {
                return Future.succeededFuture(false);
            }
            condition = Condition.version(live.newest().version());
        }
        ValueFormat type = ValueFormat.named(wanted.type());
        return write(
                visitor,
                new TypedWrite(
                        new CheckedWrite(new Edit(key, value, condition), key.namespace(), null, true),
                        key,
                        type == null || type == ValueFormat.TEXT ? ValueFormat.ANY : type));
    }

    /**
     * Does nothing if the key is missing.
     *
     * @param some a tag of those that are to lose it; empty for all
     */
    Future<Boolean> remove(DataTree tree, Visitor visitor, ConfigKey key, String some) {
        if (!some.isBlank()) {
            throw notForSome();
        }
        require(visitor, Verb.WRITE, key);
        return new ConfigTree(tree).has(key)
                ? write(visitor, new Edit(key, null, Condition.NONE))
                : Future.succeededFuture(true);
    }

    private Future<Boolean> write(Visitor visitor, ConfigWrite write) {
        Note note = new Note(visitor.isSignedIn() ? visitor.who().toString() : "", "", 0);
        return loop.timed(new ConfigWriter(loop.view()).perform(write, note, visitor.caller()))
                .map(done -> true)
                .recover(failure ->
                        failure instanceof ConfigRefusal refusal && refusal.why() == ConfigRefusal.Why.CONDITION_FAILED
                                ? Future.succeededFuture(false)
                                : Future.failedFuture(failure));
    }
}
