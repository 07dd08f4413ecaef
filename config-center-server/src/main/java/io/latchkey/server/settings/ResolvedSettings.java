package io.latchkey.server.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Every setting with its final value. Each value was checked by itself. Immutable. */
public final class ResolvedSettings {
    private final Map<Setting<?>, SourcedValue> values;
    private final List<String> notices;
    private final boolean zooKeeperFile;

    ResolvedSettings(Map<Setting<?>, SourcedValue> values, List<String> notices, boolean zooKeeperFile) {
        this.values = Map.copyOf(values);
        this.notices = List.copyOf(notices);
        this.zooKeeperFile = zooKeeperFile;
    }

    /** The value of a setting; null if nobody gave one and there is no default, or if there is to be none. */
    public <T> @Nullable T find(Setting<T> setting) {
        SourcedValue given = values.get(setting);
        return given == null || setting.kind().isNone(given.text())
                ? null
                : setting.kind().parse(given.text());
    }

    /**
     * The path that a server means which is started in another directory than this program.
     *
     * @param startedIn where its relative paths begin
     */
    public @Nullable Path find(Setting<Path> setting, Path startedIn) {
        SourcedValue given = values.get(setting);
        return given == null
                ? null
                : setting.kind().parse(startedIn.resolve(given.text().strip()).toString());
    }

    /** The value of a setting that has a default. */
    public <T> T get(Setting<T> setting) {
        T value = find(setting);
        if (value == null) {
            throw new IllegalArgumentException(setting + " is optional; use find()");
        }
        return value;
    }

    /** Where the value comes from, to begin a message with. */
    public String placeOf(Setting<?> setting) {
        SourcedValue given = values.get(setting);
        return given == null ? setting.name() : given.place();
    }

    public boolean isDefault(Setting<?> setting) {
        SourcedValue given = values.get(setting);
        return given == null || given.source() == SourcedValue.Source.DEFAULT;
    }

    @Nullable
    SourcedValue given(Setting<?> setting) {
        return values.get(setting);
    }

    /** Notices for the person who starts the server, a line each. */
    public List<String> notices() {
        return notices;
    }

    /** Whether a ZooKeeper configuration was read. */
    public boolean zooKeeperFile() {
        return zooKeeperFile;
    }

    /**
     * A value as somebody gave it.
     *
     * @param place where, in words that lead the reader there
     */
    record SourcedValue(String text, Source source, String place) {
        /** Later sources come before earlier ones. */
        enum Source {
            DEFAULT,
            FILE,
            ENVIRONMENT,
            FLAG
        }
    }
}
