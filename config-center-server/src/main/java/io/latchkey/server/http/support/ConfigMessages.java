package io.latchkey.server.http.support;

import io.latchkey.server.api.config.ActiveGray;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.config.Finding;
import io.latchkey.server.api.config.KeyEntry;
import io.latchkey.server.api.config.KeyRevision;
import io.latchkey.server.api.config.KeyVersion;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.format.ValidationIssue;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts stored configuration to the messages that several endpoints share. */
public final class ConfigMessages {
    private ConfigMessages() {}

    public static KeyRevision revision(Revision revision) {
        return new KeyRevision(
                revision.version(),
                revision.kind().name(),
                revision.author(),
                revision.comment(),
                revision.timeMs(),
                ApiJson.zxid(revision.zxid()),
                revision.restores(),
                revision.trace());
    }

    public static KeyVersion version(ConfigKey key, Revision revision) {
        return new KeyVersion(key.namespace(), key.key(), revision(revision));
    }

    /** @param value the entry's value, from a {@link ConfigReader} */
    public static KeyEntry entry(ConfigKeyEntry entry, byte[] value, @Nullable ActiveGray gray) {
        EncodedValue content = EncodedValue.of(value);
        return new KeyEntry(
                version(entry.key(), entry.newest()),
                value.length,
                Objects.requireNonNull(content.value()),
                Objects.requireNonNull(content.encoding()),
                gray);
    }

    public static List<Finding> findings(List<ValidationIssue> issues) {
        return ApiJson.list(
                issues,
                issue -> new Finding(
                        issue.key(),
                        issue.format().externalName(),
                        issue.fault().line(),
                        issue.fault().column(),
                        issue.fault().path(),
                        issue.describe()));
    }
}
