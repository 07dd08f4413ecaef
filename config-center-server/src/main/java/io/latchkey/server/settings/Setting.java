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
    /**
     * Creates a secret that must be long enough to resist brute force, even against recorded traffic. It is the
     * alternative to the setting with the same name and the suffix {@code File}.
     */
    public static Setting<String> literalSecret(String name, String what) {
        String help = what + " as a literal value, instead of " + name + "File";
        return new Setting<>(name, SettingType.text(16, 1_024), null, help, true);
    }

    /** Returns the section in a file, which is empty for a top-level setting. */
    String section() {
        return name.substring(0, Math.max(0, name.indexOf('.')));
    }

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
