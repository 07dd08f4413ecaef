package io.latchkey.server.config;

/**
 * Sets a value and declares its format, unless the key's name or the namespace's settings already determine one. An
 * existing format is never overridden, so validation cannot be bypassed.
 */
public record FormatDeclaringWrite(ConfigWrite write, ConfigKey key, ValueFormat format) implements ConfigWrite {
    @Override
    public WritePlan plan(ConfigTree center) {
        WritePlan plan = write.plan(center);
        FormatSettings settings = FormatSettings.of(center.tree(), key.namespace());
        return format == ValueFormat.ANY
                        || settings.hasKnownFormat(key.key())
                        || settings.count() >= FormatSettingsWrite.KEYS_MAX
                ? plan
                : plan.withRequests(new FormatSettingsWrite(key.namespace(), settings.with(key.key(), format), -1)
                        .requests(center));
    }

    @Override
    public boolean isExpensive() {
        return write.isExpensive();
    }
}
