package io.latchkey.cli.config.value;

import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.KeyList;
import io.latchkey.server.config.format.PropertyDiff;
import io.latchkey.server.config.split.PropertyOverrides;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The keys that override the files of a namespace after a change, as far as the user may read them. Not thread-safe. */
final class OverridingKeys {
    private static final int PAGE_KEYS = 10_000;

    private final ApiClient client;
    private final KeyName namespace;
    private final Map<String, KeyChange> changes = new HashMap<>();
    private final Set<String> keys = new HashSet<>();
    /** Null until a file needs it, so that other changes cause no request. */
    private @Nullable PropertyOverrides overrides;

    OverridingKeys(ApiClient client, KeyName namespace, List<KeyChange> changes) {
        this.client = client;
        this.namespace = namespace;
        changes.forEach(change -> this.changes.put(change.key(), change));
    }

    PropertyDiff.Overrides of(String key) throws InterruptedException {
        if (!PropertyOverrides.appliesTo(key)) {
            return PropertyDiff.Overrides.NONE;
        }
        PropertyOverrides all = overrides();
        Map<String, byte[]> higher = new HashMap<>();
        for (String other : PropertyOverrides.higherFiles(key)) {
            byte[] value = keys.contains(other) ? value(other) : null;
            if (value != null) {
                higher.put(other, value);
            }
        }
        return all.of(key, higher);
    }

    private PropertyOverrides overrides() throws InterruptedException {
        if (overrides == null) {
            listKeys();
            for (KeyChange change : changes.values()) {
                if (change.value() == null) {
                    keys.remove(change.key());
                } else {
                    keys.add(change.key());
                }
            }
            overrides = new PropertyOverrides(keys);
        }
        return overrides;
    }

    /** The server lists only the keys that the user may read. */
    private void listKeys() throws InterruptedException {
        try {
            client.getAll(namespace.namespaceApiPath() + "/keys?limit=" + PAGE_KEYS, KeyList.class)
                    .keys()
                    .forEach(each -> keys.add(each.key()));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND && !(e instanceof AccessDeniedException)) {
                throw e;
            }
        }
    }

    private byte @Nullable [] value(String key) throws InterruptedException {
        KeyChange change = changes.get(key);
        if (change != null) {
            return change.value();
        }
        RemoteValues.Value current = RemoteValues.readKey(client, new KeyName(namespace.namespace(), key));
        return current == null ? null : current.bytes();
    }
}
