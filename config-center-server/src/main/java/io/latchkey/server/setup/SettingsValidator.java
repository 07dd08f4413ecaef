package io.latchkey.server.setup;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.server.common.TextFile;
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
 * Individually valid settings, and the problems found when they are validated together.
 *
 * @param problems collects one line per problem; lines never contain secrets
 */
public record SettingsValidator(ResolvedSettings settings, List<String> problems) {
    public static final int SECRET_CHARS_MIN = 16;

    public <T> T get(Setting<T> setting) {
        return settings.get(setting);
    }

    public <T> @Nullable T find(Setting<T> setting) {
        return settings.find(setting);
    }

    /** Returns the source of a setting's value, as the prefix of an error message. */
    String sourceOf(Setting<?> setting) {
        return settings.sourceOf(setting);
    }

    /** @param what the problem with the setting, or its conflict with another setting */
    public void addProblem(Setting<?> setting, String what) {
        problems.add(sourceOf(setting) + ": " + what);
    }

    /**
     * Returns a secret given inline or in a file, which can be hidden from other users of the host, or null if it is
     * unset or unreadable.
     */
    public @Nullable String secret(Setting<String> itself, Setting<Path> inFile) {
        String secret = find(itself);
        Path file = find(inFile);
        if (file == null) {
            return secret;
        }
        if (secret != null) {
            addProblem(inFile, itself + " and " + inFile + " are mutually exclusive");
            return null;
        }
        String text = read(inFile, file);
        if (text != null && text.length() < SECRET_CHARS_MIN) {
            problems.add("the secret in " + file + " must have at least " + SECRET_CHARS_MIN + " characters");
        }
        return text;
    }

    /** Returns an externally chosen password. The inline value takes precedence over the file. */
    @Nullable
    String password(Setting<String> itself, Setting<Path> inFile) {
        String given = find(itself);
        Path file = find(inFile);
        if (given != null || file == null) {
            return given;
        }
        return read(inFile, file);
    }

    private @Nullable String read(Setting<Path> setting, Path file) {
        String text = readUnstripped(setting, file);
        return text == null ? null : text.strip();
    }

    /** Returns the content of a setting's file, or reports a problem and returns null. */
    @Nullable
    String readUnstripped(Setting<Path> setting, Path file) {
        try {
            // A byte-order mark is part of the cluster secret, which must not change during a rolling upgrade.
            return setting.equals(Settings.PEERS_SECRET_FILE) ? Files.readString(file) : TextFile.read(file);
        } catch (IOException e) {
            addProblem(setting, "cannot read " + file + ": " + IoErrorMessages.describe(e));
            return null;
        }
    }

    /** Returns null if no certificate is configured. */
    @Nullable
    KeyStoreSource certificate(Settings.Certificate files) {
        Path file = find(files.file());
        return file == null
                ? null
                : new KeyStoreSource(file, find(files.key()), password(files.password(), files.passwordFile()));
    }

    /** Returns null if no CA is configured. */
    @Nullable
    KeyStoreSource authority(Settings.Authority files) {
        Path file = find(files.file());
        return file == null ? null : new KeyStoreSource(file, null, password(files.password(), files.passwordFile()));
    }
}
