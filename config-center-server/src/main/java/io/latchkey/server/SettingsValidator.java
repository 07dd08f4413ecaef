package io.latchkey.server;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.settings.IoErrorMessages;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Settings whose values are right by themselves, and what is wrong with them together.
 *
 * @param problems gets a line for each; no line repeats a secret
 */
record SettingsValidator(ResolvedSettings settings, List<String> problems) {
    private static final int SECRET_CHARS_MIN = 16;

    <T> T get(Setting<T> setting) {
        return settings.get(setting);
    }

    <T> @Nullable T find(Setting<T> setting) {
        return settings.find(setting);
    }

    /** Where a value comes from, to begin a problem with. */
    String placeOf(Setting<?> setting) {
        return settings.placeOf(setting);
    }

    /** @param what is wrong with a setting, or with its value beside another's */
    void problem(Setting<?> setting, String what) {
        problems.add(placeOf(setting) + ": " + what);
    }

    /**
     * A secret that is given as text or in a file, which can be kept from other users of the machine. Null if it is not
     * set, or can't be read. With a byte-order mark, if the file has one: the secret of a cluster must not change while
     * its servers are upgraded one by one.
     */
    @Nullable
    String secret(Setting<String> itself, Setting<Path> inFile) {
        String secret = find(itself);
        Path file = find(inFile);
        if (file == null) {
            return secret;
        }
        if (secret != null) {
            problem(inFile, itself + " and " + inFile + " are mutually exclusive");
            return null;
        }
        String text = read(inFile, file);
        if (text != null && text.length() < SECRET_CHARS_MIN) {
            problems.add("the secret in " + file + " must have at least " + SECRET_CHARS_MIN + " characters");
        }
        return text;
    }

    /** The text of a file without the byte-order mark that some editors put before it. */
    static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** A password of somebody else's choice. If it is given in both ways, the text counts. */
    @Nullable
    String password(Setting<String> itself, Setting<Path> inFile) {
        String given = find(itself);
        Path file = find(inFile);
        if (given != null || file == null) {
            return given;
        }
        String text = read(inFile, file);
        return text == null ? null : withoutMark(text).strip();
    }

    private @Nullable String read(Setting<Path> setting, Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            problem(setting, "cannot read " + file + ": " + IoErrorMessages.why(e));
            return null;
        }
    }

    /** Null if there is none. */
    @Nullable
    KeyStoreSource certificate(Settings.Certificate files) {
        Path file = find(files.file());
        return file == null
                ? null
                : new KeyStoreSource(file, find(files.key()), password(files.password(), files.passwordFile()));
    }

    /** Null if there is none. */
    @Nullable
    KeyStoreSource authority(Settings.Authority files) {
        Path file = find(files.file());
        return file == null ? null : new KeyStoreSource(file, null, password(files.password(), files.passwordFile()));
    }
}
