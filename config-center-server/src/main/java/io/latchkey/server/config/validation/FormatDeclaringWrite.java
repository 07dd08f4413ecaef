package io.latchkey.server.config.validation;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import java.util.Collection;
import java.util.List;

/**
 * Sets a value and declares its format, unless the key's name or the namespace's settings already determine one, or
 * the key has a schema. Otherwise a writer could choose a format that bypasses validation.
 */
public record FormatDeclaringWrite(ConfigWrite write, ConfigKey key, ValueFormat format) implements ConfigWrite {
    @Override
    public String namespace() {
        return key.namespace();
    }

    @Override
    public Collection<String> suppliedKeys() {
        return List.of(key.key());
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return write.keys(config);
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        WritePlan plan = write.plan(config, by);
        FormatSettings settings = FormatSettings.of(config.tree(), key.namespace());
        return format == ValueFormat.ANY
                        || settings.hasKnownFormat(key.key())
                        || settings.schema(key.key()) != null
                        || settings.count() >= FormatSettingsWrite.KEYS_MAX
                ? plan
                : plan.withRequests(new FormatSettingsWrite(key.namespace(), settings.with(key.key(), format), -1)
                        .requests(config));
    }

    @Override
    public boolean isExpensive() {
        return write.isExpensive();
    }
}
