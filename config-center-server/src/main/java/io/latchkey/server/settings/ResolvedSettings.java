package io.latchkey.server.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The final, individually validated value of every setting. Immutable. */
public final class ResolvedSettings {
    private final Map<Setting<?>, SourcedValue> values;
    private final List<String> notices;
    private final boolean zooKeeperFile;

    ResolvedSettings(Map<Setting<?>, SourcedValue> values, List<String> notices, boolean zooKeeperFile) {
        this.values = Map.copyOf(values);
        this.notices = List.copyOf(notices);
        this.zooKeeperFile = zooKeeperFile;
    }

    /** Returns a setting's value, or null if it is unset without a default or is disabled. */
    public <T> @Nullable T find(Setting<T> setting) {
        SourcedValue given = values.get(setting);
        return given == null || setting.kind().isNone(given.text())
                ? null
                : setting.kind().parse(given.text());
    }

    /**
     * Resolves a path for a server started in a different directory from this process.
     *
     * @param startedIn the base of its relative paths
     */
    public @Nullable Path find(Setting<Path> setting, Path startedIn) {
        SourcedValue given = values.get(setting);
        return given == null
                ? null
                : setting.kind().parse(startedIn.resolve(given.text().strip()).toString());
    }

    /** Returns the value of a setting that has a default. */
    public <T> T get(Setting<T> setting) {
        T value = find(setting);
        if (value == null) {
            throw new IllegalArgumentException(setting + " is optional; use find()");
        }
        return value;
    }

    /** Returns the source of a value, as the prefix of a message. */
    public String sourceOf(Setting<?> setting) {
        SourcedValue given = values.get(setting);
        return given == null ? setting.name() : given.location();
    }

    public boolean isDefault(Setting<?> setting) {
        SourcedValue given = values.get(setting);
        return given == null || given.source() == SourcedValue.Source.DEFAULT;
    }

    @Nullable
    SourcedValue given(Setting<?> setting) {
        return values.get(setting);
    }

    /** Returns one-line notices for the operator. */
    public List<String> notices() {
        return notices;
    }

    /** Returns whether a ZooKeeper configuration was read. */
    public boolean zooKeeperFile() {
        return zooKeeperFile;
    }
}
