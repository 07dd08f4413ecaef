package io.latchkey.server.settings;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A setting and its names: {@code client.maxPerAddress} in a file, {@code --client-max-per-address} as a flag, and
 * {@code LATCHKEY_CLIENT_MAX_PER_ADDRESS} in the environment.
 *
 * @param name the sections and key as written in a file
 * @param defaultValue the default value, or null if there is none, in which case {@code help} describes the behavior
 * @param secret whether the value must never be displayed
 */
public record Setting<T>(
        String name, SettingType<T> kind, @Nullable String defaultValue, String help, boolean secret) {
    public String flag() {
        return "--" + words("-");
    }

    public String variable() {
        return Settings.ENVIRONMENT_PREFIX + words("_").toUpperCase(Locale.ROOT);
    }

    /** Describes the valid values. */
    public String expected() {
        return kind.expected();
    }

    private String words(String separator) {
        return name.replace(".", separator)
                .replaceAll("([a-z0-9])([A-Z])", "$1" + separator + "$2")
                .toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return name;
    }
}
