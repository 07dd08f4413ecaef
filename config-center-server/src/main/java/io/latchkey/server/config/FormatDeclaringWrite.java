package io.latchkey.server.config;

/**
 * Sets a value, and what it is, if nothing has told that yet: neither the name of its key, nor somebody who has set
 * formats. So nobody gets past a check.
 */
public record FormatDeclaringWrite(ConfigWrite write, ConfigKey key, ValueFormat format) implements ConfigWrite {
    @Override
    public Plan plan(ConfigTree center) {
        Plan plan = write.plan(center);
        FormatSettings settings = FormatSettings.of(center.tree(), key.namespace());
        return format == ValueFormat.ANY
                        || settings.isTold(key.key())
                        || settings.count() >= FormatSettingsWrite.KEYS_MAX
                ? plan
                : plan.and(new FormatSettingsWrite(key.namespace(), settings.with(key.key(), format), -1)
                        .requests(center));
    }

    @Override
    public boolean isLong() {
        return write.isLong();
    }
}
