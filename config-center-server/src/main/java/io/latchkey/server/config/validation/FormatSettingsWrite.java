package io.latchkey.server.config.validation;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Sets the declared formats of a namespace's keys.
 *
 * @param seen the expected version per {@link ConfigTree#writeCount}, or -1 for any
 */
public record FormatSettingsWrite(String namespace, FormatSettings settings, int seen) implements ConfigWrite {
    /** The maximum total size of a namespace's formats and schemas. */
    private static final int BYTES_MAX = 300_000;

    static final int KEYS_MAX = 200;

    @Override
    public Collection<String> keys(ConfigTree config) {
        return List.of();
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        config.requireNamespace(namespace);
        return new WritePlan(requests(config));
    }

    /** Returns the requests for a namespace that the same transaction may still have to create. */
    List<Request> requests(ConfigTree config) {
        byte[] data = settings.encode();
        if (data.length > BYTES_MAX || settings.count() > KEYS_MAX) {
            throw new ConfigWriteException(
                    ConfigFailureReason.TOO_LARGE,
                    "a namespace must not have more than " + KEYS_MAX + " format declarations or " + BYTES_MAX
                            + " bytes of schemas; use wildcards such as teams/*");
        }
        String path = FormatSettings.path(namespace);
        config.requireVersion(path, seen, "the formats of namespace '" + namespace + "'");
        if (config.tree().node(path) != null) {
            return List.of(new Request.SetData(path, data, config.writeCount(path) - 1));
        }
        List<Request> ops = new ArrayList<>(
                config.createInternalFolders(NamespaceSettings.ROOT, NamespaceSettings.path(namespace)));
        ops.add(ConfigTree.createInternalNode(path, data));
        return ops;
    }
}
