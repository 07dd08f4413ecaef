package io.latchkey.server.setup;

import io.latchkey.server.security.account.AdminBootstrap;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.User;
import io.latchkey.server.settings.Settings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads the settings of the first administrator. */
record BootstrapConfigReader(SettingsValidator settings) {
    /** Returns null if no administrator is configured or the password file is unreadable. */
    AdminBootstrap.@Nullable Account read() {
        String name = settings.get(Settings.BOOTSTRAP_ADMIN_USER);
        Path file = settings.find(Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE);
        if (!User.isValidName(name)) {
            settings.addProblem(Settings.BOOTSTRAP_ADMIN_USER, "invalid user name '" + name + "': " + User.NAME_RULE);
        }
        if (file == null) {
            if (!name.equals(Settings.BOOTSTRAP_ADMIN_USER.defaultValue())) {
                settings.addProblem(
                        Settings.BOOTSTRAP_ADMIN_USER, "requires " + Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE);
            }
            return null;
        }
        String text = settings.readUnstripped(Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE, file);
        if (text == null) {
            return null;
        }
        // Keeps spaces, as the CLI does, so that the same file works with --password-file.
        String password = text.replaceFirst("\\R\\z", "");
        String problem = problemWith(password);
        if (problem != null) {
            settings.addProblem(
                    Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE,
                    file + " " + problem + "; to generate a password, run: openssl rand -base64 24");
        }
        return new AdminBootstrap.Account(name, password);
    }

    private static @Nullable String problemWith(String password) {
        if (password.isBlank()) {
            return "is empty, but must contain the administrator's password";
        } else if (password.contains("\n") || password.contains("\r")) {
            return "must contain only the password, on one line";
        }
        return PasswordHash.isValidPassword(password)
                ? null
                : "contains an invalid password: " + PasswordHash.PASSWORD_RULE;
    }
}
