package io.latchkey.server.settings;

import com.sun.security.auth.login.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import org.jspecify.annotations.Nullable;

/**
 * Parses the JAAS file in which ZooKeeper servers store SASL passwords: {@code Server {
 * org.apache.zookeeper.server.auth.DigestLoginModule required user_bob="..."; };}
 */
public final class JaasFile {
    private static final String USER = "user_";
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private JaasFile() {}

    /**
     * Returns the passwords by user name, of which there is at least one.
     *
     * @throws IOException with a reason that does not quote the file's contents
     */
    public static Map<String, String> users(Path file, String section) throws IOException {
        AppConfigurationEntry[] entries = entries(file, section);
        Map<String, String> users = new TreeMap<>();
        for (AppConfigurationEntry entry : entries) {
            entry.getOptions().forEach((key, value) -> {
                if (key.startsWith(USER) && key.length() > USER.length()) {
                    users.put(key.substring(USER.length()), String.valueOf(value));
                }
            });
        }
        if (users.isEmpty()) {
            throw new IOException("section " + section + " of " + file + " defines no users, such as user_bob=\"...\";"
                    + (entries[0].getLoginModuleName().contains("Krb5") ? " Kerberos is not supported" : ""));
        }
        return users;
    }

    /** Returns why no users can be read from the section, or null if there are some. */
    static @Nullable String problem(String file, String section) {
        try {
            return users(Path.of(file), section).isEmpty() ? "it defines no users" : null;
        } catch (IOException e) {
            return e.getMessage();
        } catch (InvalidPathException e) {
            return "\"" + file + "\" is not a valid path";
        }
    }

    private static AppConfigurationEntry[] entries(Path file, String section) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException("cannot read " + file + (Files.exists(file) ? "" : ": file not found"));
        }
        try {
            AppConfigurationEntry[] entries = new ConfigFile(file.toUri()).getAppConfigurationEntry(section);
            if (entries == null || entries.length == 0) {
                throw new IOException(file + " has no section " + section);
            }
            return entries;
        } catch (SecurityException e) {
            // The exception message quotes the file, which may contain a password.
            Matcher line = NUMBER.matcher(String.valueOf(e.getMessage()));
            throw new IOException(file + " is not a valid JAAS file"
                    + (line.find() ? ": syntax error near line " + line.group() : ""));
        }
    }
}
