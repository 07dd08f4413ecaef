package io.latchkey.cli.config.value;

import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.access.AccessExplanation;
import io.latchkey.server.api.config.KeyEntry;
import io.latchkey.server.api.config.KeyRevision;
import io.latchkey.server.api.config.KeyValues;
import io.latchkey.server.config.ConfigKey;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The values of a namespace or key prefix, as read from a server.
 *
 * @param byKey the values by key, without the prefix
 * @param zxid the zxid up to which all changes are included, or 0 if the namespace does not exist
 */
public record RemoteValues(SortedMap<String, Value> byKey, String zxid) {
    private static final String NONE = "0";

    /** @param zxid the transaction that wrote this version */
    public record Value(byte[] bytes, int version, long zxid) {
        public static Value of(KeyEntry entry) {
            KeyRevision revision = entry.change().revision();
            return new Value(
                    Objects.requireNonNull(entry.content().bytes()),
                    revision.version(),
                    Long.parseLong(revision.zxid()));
        }
    }

    public RemoteValues {
        byKey = Collections.unmodifiableSortedMap(new TreeMap<>(byKey));
    }

    /** Returns no values if the namespace does not exist. */
    public static RemoteValues read(ApiClient client, KeyName from) throws InterruptedException {
        return readIfPresent(client, from, false);
    }

    /** Like {@link #read(ApiClient, KeyName)}, but all pages are as of one release. */
    public static RemoteValues readConsistently(ApiClient client, KeyName from) throws InterruptedException {
        return readIfPresent(client, from, true);
    }

    private static RemoteValues readIfPresent(ApiClient client, KeyName from, boolean consistent)
            throws InterruptedException {
        try {
            return read(client, from, "", consistent);
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.NOT_FOUND) {
                return new RemoteValues(new TreeMap<>(), NONE);
            }
            throw e;
        }
    }

    /** @param at a release, a zxid or a time, or empty for the present, which is that of the first page */
    public static RemoteValues read(ApiClient client, KeyName from, String at) throws InterruptedException {
        return read(client, from, at, at.isEmpty());
    }

    private static RemoteValues read(ApiClient client, KeyName from, String at, boolean consistent)
            throws InterruptedException {
        SortedMap<String, Value> values = new TreeMap<>();
        String query =
                "/values?prefix=" + KeyName.encode(from.key()) + (at.isEmpty() ? "" : "&at=" + KeyName.encode(at));
        String zxid = "";
        String after = "";
        do {
            String path = from.namespaceApiPath() + query + (after.isEmpty() ? "" : "&after=" + KeyName.encode(after));
            String pinned = path + "&at=" + zxid;
            KeyValues page = consistent && !zxid.isEmpty()
                    ? laterPage(() -> client.get(pinned, KeyValues.class))
                    : client.get(path, KeyValues.class);
            for (KeyEntry entry : page.entries()) {
                values.put(entry.change().key().substring(from.key().length()), Value.of(entry));
            }
            zxid = zxid.isEmpty() ? page.zxid() : zxid;
            after = Objects.requireNonNullElse(page.next(), "");
        } while (!after.isEmpty());
        return new RemoteValues(values, zxid);
    }

    /** The history may no longer cover the first page's transaction, which does not mean that the namespace is absent. */
    public static <T> T laterPage(ApiClient.Query<T> query) throws InterruptedException {
        try {
            return query.send();
        } catch (CliException e) {
            throw e.exitCode() != ExitCode.NOT_FOUND
                    ? e
                    : new CliException(
                            ExitCode.CONFLICT,
                            "the keys changed while they were read, and " + e.getMessage()
                                    + ". Run the command again, or retain more versions");
        }
    }

    /**
     * Verifies that keys are not missing from a read merely because they are hidden from the caller.
     *
     * @param keys the missing keys, without the prefix
     * @throws AccessDeniedException if the caller may not read one of them
     */
    public static void requireReadable(ApiClient client, KeyName from, Collection<String> keys)
            throws InterruptedException {
        for (String key : keys) {
            try {
                if (new ConfigKey(from.namespace(), from.key() + key).validationError() == null) {
                    client.get(new KeyName(from.namespace(), from.key() + key).apiPath("keys"), KeyEntry.class);
                }
            } catch (CliException e) {
                if (e.exitCode() != ExitCode.NOT_FOUND) {
                    throw e;
                }
            }
        }
    }

    /** Like {@link #requireReadable}, before {@code --prune} deletes the copies of these keys. */
    public static void requirePrunable(ApiClient client, KeyName from, Collection<String> keys)
            throws InterruptedException {
        try {
            requireReadable(client, from, keys);
        } catch (AccessDeniedException e) {
            throw new AccessDeniedException("--prune cannot verify that a key was deleted: " + e.getMessage()
                    + "; nothing was changed. Specify a prefix that you may read, or omit --prune");
        }
    }

    /**
     * Warns if the caller may read only some keys of the source, because a read omits the others without notice.
     *
     * @param empty whether the read returned no keys
     * @throws AccessDeniedException if the caller may read none, so that an empty export does not replace a complete one
     */
    public static void checkReadPermission(ApiClient client, KeyName from, boolean empty, Consumer<String> notes)
            throws InterruptedException {
        String target = "config:" + from.namespace() + "/" + from.key();
        AccessExplanation decision;
        try {
            decision =
                    client.get("/access/explain?verb=read&target=" + KeyName.encode(target), AccessExplanation.class);
        } catch (CliException e) {
            if (e.isTemporary()) {
                throw e;
            }
            return; // A proxy may not forward this request. The read itself reports other failures.
        }
        if (decision.allowed()) {
            return;
        }
        if (empty && !decision.some()) {
            throw new AccessDeniedException(
                    "permission denied: you may not read any key of '" + from + "'; nothing was changed");
        }
        notes.accept("WARNING: you may read only part of '" + from + "', so any other keys are omitted");
    }

    /** Returns null if the key does not exist. */
    public static @Nullable Value readKey(ApiClient client, KeyName key) throws InterruptedException {
        try {
            return Value.of(client.get(key.apiPath("keys"), KeyEntry.class));
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }

    /** Returns whether the namespace does not exist. */
    public boolean isAbsent() {
        return zxid.equals(NONE);
    }

    public SortedMap<String, byte[]> bytes() {
        SortedMap<String, byte[]> bytes = new TreeMap<>();
        byKey.forEach((key, value) -> bytes.put(key, value.bytes()));
        return bytes;
    }
}
