package io.latchkey.cli.support;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.client.ClientOptions;
import io.latchkey.server.security.tls.ClientTls;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options for trusting servers and authenticating. */
public abstract class CredentialOptions {
    private static final String NO_TERMINAL =
            "pass a password file or --token-file FILE, or run 'latchkey login' first";

    private static final String TOKEN_VARIABLE = "LATCHKEY_TOKEN";

    @Spec
    private CommandSpec spec = CommandSpec.create(); // Replaced by picocli before the command runs.

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description =
                    "CA certificate (PEM) for verifying the server. Default: $$LATCHKEY_CA, then the JVM truststore.")
    private @Nullable Path authority;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "File containing an access token, reloaded when it changes. Default: $$LATCHKEY_TOKEN_FILE, then the token from 'latchkey"
                            + " login', then $$LATCHKEY_TOKEN.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Authenticate with this user name and a password. Default: $$LATCHKEY_USER.")
    private @Nullable String user;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "Client certificate (PEM or PKCS#12) for mutual TLS. Default: $$LATCHKEY_CERT.")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Private key (PEM), if it is not in the --cert file. Default: $$LATCHKEY_KEY.")
    private @Nullable Path key;

    @Option(
            names = "--cert-password-file",
            paramLabel = "FILE",
            description = "File containing the password for --cert or --key. Default: $$LATCHKEY_CERT_PASSWORD_FILE.")
    private @Nullable Path certificatePasswordFile;

    @Option(names = "--login-file", paramLabel = "FILE", hidden = true)
    private @Nullable Path loginFile;

    private @Nullable ClientCredentials credentials;
    private @Nullable TokenFile loadedTokenFile;

    /** Returns the password file for {@code --user}, or null to prompt. */
    abstract @Nullable Path passwordFile();

    /** The variant for all commands except the user commands. */
    public static final class DefaultOptions extends CredentialOptions {
        @Option(
                names = "--password-file",
                paramLabel = "FILE",
                description =
                        "File containing the password for --user. Default: $$LATCHKEY_PASSWORD_FILE, then a prompt.")
        private @Nullable Path file;

        @Override
        @Nullable
        Path passwordFile() {
            return file;
        }
    }

    /** The variant for the user commands, which distinguish a user's new password from the caller's. */
    public static final class UserCommandOptions extends CredentialOptions {
        @Option(
                names = "--own-password-file",
                paramLabel = "FILE",
                description =
                        "File containing your own password, for --user. Default: $$LATCHKEY_PASSWORD_FILE, then a prompt.")
        private @Nullable Path file;

        @Override
        @Nullable
        Path passwordFile() {
            return file;
        }
    }

    /** Returns the credentials from the options, or null to use a stored login. Prompts for a password at most once. */
    public final @Nullable ClientCredentials credentials() {
        if (tokenFile != null && user != null) {
            throw new CliException(ExitCode.USAGE, "--token-file and --user cannot be combined");
        }
        TokenFile file = tokenFile();
        if (file != null) {
            return file.credentials();
        } else if (credentials == null && user != null) {
            credentials = password(user, NO_TERMINAL);
        }
        return credentials;
    }

    final @Nullable TokenFile tokenFile() {
        if (loadedTokenFile == null && tokenFile != null) {
            loadedTokenFile = new TokenFile(tokenFile, this::printNote);
        }
        return loadedTokenFile;
    }

    /** Returns the token in the environment, or null. It ranks last, because it can be meant for another program. */
    final @Nullable ClientCredentials variableToken() {
        String token = command()
                .context()
                .environment()
                .getOrDefault(TOKEN_VARIABLE, "")
                .strip();
        return token.matches("[!-~]+") ? ClientCredentials.token(token) : null;
    }

    final void printNote(String text) {
        command().printNote(text);
    }

    private ClientCommand command() {
        return spec.commandLine().getCommand();
    }

    /** Returns name and password credentials, prompting for any that are missing. */
    public final ClientCredentials passwordCredentials(String question) {
        if (tokenFile != null) {
            throw new CliException(
                    ExitCode.USAGE,
                    "an access token takes precedence over a login; to log in, omit --token-file and unset"
                            + " $LATCHKEY_TOKEN_FILE");
        }
        return password(
                user != null ? user : Terminal.line(question, "pass --user NAME and --password-file FILE"),
                "pass the password with --password-file FILE");
    }

    private ClientCredentials password(String name, String otherwise) {
        if (name.isEmpty() || name.indexOf(':') >= 0) {
            throw new CliException(
                    ExitCode.USAGE, "invalid user name '" + name + "'; it must not be empty or contain a colon");
        }
        Path file = passwordFile();
        return new ClientCredentials(
                name,
                file != null
                        ? SecretFile.read(file, "the password")
                        : Terminal.password("Password for " + name, otherwise));
    }

    public final TokenStore logins() {
        return new TokenStore(loginFile);
    }

    public final @Nullable Path authority() {
        return authority;
    }

    /** Returns whether the command has a client certificate, in which case it uses TLS and needs no stored login. */
    public final boolean hasCertificate() {
        if (certificate == null && key != null) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--key " + key
                            + " specifies a TLS private key and requires --cert FILE. Pass a configuration key as an argument,"
                            + " without --key");
        }
        return certificate != null;
    }

    /**
     * Returns a TLS context with the client certificate, if there is one.
     *
     * @param trusted the CA of the server certificates, or null for the JVM truststore
     * @return null if there is neither
     */
    public final @Nullable SSLContext tls(@Nullable Path trusted) {
        if (!hasCertificate() || certificate == null) {
            return trusted == null ? null : trusting(trusted);
        }
        String password =
                certificatePasswordFile == null ? null : SecretFile.read(certificatePasswordFile, "the password");
        try {
            return ClientTls.contextWithCertificate(
                    new KeyStoreSource(certificate, key, password),
                    trusted == null ? null : new KeyStoreSource(trusted, null, null));
        } catch (NoSuchFileException e) {
            throw new CliException("file not found: " + e.getFile());
        } catch (IOException e) {
            throw new CliException(e.getMessage());
        }
    }

    /**
     * Configures a client to authenticate with these options.
     *
     * @param tls whether to use TLS even if no option here requires it
     * @param login the fallback credentials, or null
     */
    public final void addTo(ClientOptions.Builder options, boolean tls, TokenStore.@Nullable Login login) {
        SSLContext context = tls(authority == null && tls && login != null ? login.authority() : authority);
        if (context != null) {
            options.tls(context);
        } else if (tls) {
            options.tls();
        }
        ClientCredentials given = credentials();
        TokenFile file = tokenFile();
        ClientCredentials variable = hasCertificate() ? null : variableToken();
        if (file != null) {
            file.addTo(options);
        } else if (given != null) {
            given.addTo(options);
        } else if (login != null) {
            options.token(login.token());
        } else if (variable != null && variable.secret().startsWith("lk_") && context == null) {
            options.environment(Map.of(TOKEN_VARIABLE, variable.secret())); // Not sent to a ZooKeeper server.
        } else if (variable != null && variable.secret().startsWith("lk_")) {
            variable.addTo(options); // The client ignores its environment with a custom TLS context.
        }
    }

    /** Returns whether no option identifies the caller, so that a stored login applies. */
    public final boolean needsLogin() {
        return credentials() == null && !hasCertificate();
    }

    /** Returns a TLS context that trusts only the CAs in the file. */
    public static SSLContext trusting(Path authority) {
        try {
            return Objects.requireNonNull(
                    ClientOptions.builder("localhost")
                            .environment(Map.of())
                            .tls(authority)
                            .build()
                            .tls(),
                    "TLS was configured");
        } catch (IllegalArgumentException e) {
            throw new CliException(e.getMessage());
        }
    }
}
