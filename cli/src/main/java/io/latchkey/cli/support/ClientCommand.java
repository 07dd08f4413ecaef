package io.latchkey.cli.support;

import io.latchkey.cli.support.CredentialOptions.ClientCredentials;
import io.latchkey.cli.support.CredentialOptions.SecretFile;
import io.latchkey.server.ProcessContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Serial;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base of commands that call a running server. A failure is reported as one line and an exit code. */
@Command(footerHeading = "%nExamples:%n")
public abstract class ClientCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create(); // Replaced by picocli before the command runs.

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // Used only by picocli, through the annotation.
    private boolean helpRequested;

    /**
     * Runs the command.
     *
     * @return one of {@link ExitCode}
     */
    protected abstract int run() throws InterruptedException, IOException;

    /** Returns a hint for a not-found error: the command that lists what exists. */
    protected String notFoundHint() {
        return "";
    }

    @Override
    public final Integer call() {
        try {
            return run();
        } catch (CliException e) {
            printNote(e.getMessage() + (e.exitCode() == ExitCode.NOT_FOUND ? notFoundHint() : ""));
            return e.exitCode();
        } catch (IOException e) {
            printNote(String.valueOf(e.getMessage()));
            return ExitCode.FAILED;
        } catch (OutputClosedException e) {
            return ExitCode.OK;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        } finally {
            out().flush();
        }
    }

    /** The root of all commands. */
    public interface RootCommand {
        ProcessContext context();
    }

    protected final ProcessContext context() {
        return ((RootCommand) spec.root().userObject()).context();
    }

    /** Returns the writer for results. */
    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /**
     * Thrown when output can no longer be written because a pipe is closed or a disk is full. The exit code
     * distinguishes the two.
     */
    private static final class OutputClosedException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;
    }

    /** Flushes the output and ends the command if it cannot be written. For commands that run indefinitely. */
    protected final void flushOrExit() {
        if (out().checkError()) { // checkError() also flushes.
            throw new OutputClosedException();
        }
    }

    /** Prints a message that is not a result to standard error. */
    public final void printNote(String text) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(spec.qualifiedName() + ": " + Table.printable(text));
        err.flush();
    }

    /**
     * Prompts the user at the terminal.
     *
     * @throws CliException unless the user confirms
     */
    protected final void confirm(String question) {
        printNote(question + " Type 'yes' to confirm:");
        Scanner response = new Scanner(context().stdin(), StandardCharsets.UTF_8);
        if (!response.hasNextLine() || !response.nextLine().strip().equals("yes")) {
            throw new CliException("not confirmed, so nothing was changed; type 'yes' or pass --yes");
        }
    }

    protected final ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    protected final CommandSpec spec() {
        return spec;
    }

    /** The options of commands that prompt before changing anything. */
    public static final class Confirmation {
        @Option(
                names = {"-y", "--yes"},
                description = "Do not prompt for confirmation.")
        private boolean confirmed;

        @Option(names = "--dry-run", description = "Show what would change without changing anything.")
        private boolean dryRun;

        public boolean dryRun() {
            return dryRun;
        }

        /** {@link ClientCommand#confirm Prompts} unless {@code --yes} was given. */
        public void require(ClientCommand command, String question) {
            if (!confirmed) {
                command.confirm(question);
            }
        }
    }

    /** A parent of subcommands that does nothing on its own. */
    @Command(synopsisSubcommandLabel = "COMMAND")
    public abstract static class CommandGroup extends ClientCommand {
        @Override
        protected final int run() {
            List<String> words = new ArrayList<>(spec().subcommands().keySet());
            String last = words.remove(words.size() - 1);
            throw usageError("missing subcommand: " + String.join(", ", words) + " or " + last);
        }
    }

    /** The options that locate the HTTP API and authenticate the caller. */
    public static final class ApiOptions {
        static final String DEFAULT_API = "http://localhost:8080";

        @Option(
                names = "--api",
                paramLabel = "URL[,URL...]",
                split = ",",
                hideParamSyntax = true,
                defaultValue = DEFAULT_API,
                description =
                        "HTTP API URLs of the servers, tried in order. Default: $$LATCHKEY_API, then the servers in"
                                + " $$LATCHKEY_SERVER, then " + DEFAULT_API + ".")
        private List<String> urls = List.of(DEFAULT_API);

        @Mixin
        private final CredentialOptions signIn;

        public ApiOptions() {
            this(new CredentialOptions.DefaultOptions());
        }

        public ApiOptions(CredentialOptions signIn) {
            this.signIn = signIn;
        }

        /** Returns a client that tries the servers in order. */
        public ApiClient client() {
            return client(nodes());
        }

        /** Returns a client for a subset of the servers. */
        public ApiClient client(List<URI> nodes) {
            return client(nodes, signIn.credentials(), !signIn.hasCertificate());
        }

        /** @param keptLogins whether to fall back to stored logins if there are no credentials */
        private ApiClient client(List<URI> nodes, @Nullable ClientCredentials proof, boolean keptLogins) {
            return client(nodes, node -> {
                TokenStore.Login kept =
                        proof == null && keptLogins ? signIn.logins().of(node) : null;
                return kept == null ? proof : ClientCredentials.token(kept.token());
            });
        }

        /** Returns a client that uses these credentials regardless of the options. */
        public ApiClient client(ClientCredentials proof) {
            return client(nodes(), node -> proof);
        }

        /**
         * Returns a client for another cluster, which never receives this cluster's credentials.
         *
         * @param tokenFile null to use the stored login for that cluster
         */
        public ApiClient otherClusterClient(String others, @Nullable Path tokenFile) {
            ClientCredentials proof = tokenFile == null ? null : ClientCredentials.token(SecretFile.token(tokenFile));
            return client(nodes(List.of(others.split(",", -1))), proof, true);
        }

        private ApiClient client(List<URI> nodes, Function<URI, @Nullable ClientCredentials> proofs) {
            return new ApiClient(nodes, signIn.tls(authority(nodes)), proofs);
        }

        /** Returns the CA from the option or else from the login, or null for the JVM truststore. */
        @Nullable
        public Path authority(List<URI> nodes) {
            Path named = signIn.authority();
            if (named != null || nodes.stream().noneMatch(node -> "https".equals(node.getScheme()))) {
                return named;
            }
            return nodes.stream()
                    .map(signIn.logins()::of)
                    .filter(login -> login != null && login.authority() != null)
                    .map(TokenStore.Login::authority)
                    .findFirst()
                    .orElse(null);
        }

        public CredentialOptions signIn() {
            return signIn;
        }

        /** Returns all listed servers. */
        public List<URI> nodes() {
            if (urls.stream().anyMatch(url -> url.startsWith(PortDiscovery.CLIENT_PORT_PREFIX))) {
                urls = PortDiscovery.apis(urls, signIn.tls(signIn.authority()));
            }
            return nodes(urls);
        }

        static List<URI> nodes(List<String> urls) {
            return urls.stream().map(url -> parse(url.strip())).toList();
        }

        private static URI parse(String text) {
            if (text.matches("https?:/[^/].*")) {
                throw invalidUrl(text);
            }
            String[] parts = text.split("://", 2);
            String url = parts.length == 2 ? parts[0].toLowerCase(Locale.ROOT) + "://" + parts[1] : "http://" + text;
            try {
                URI uri = URI.create(withoutPassword(url)
                        .replaceFirst("(/api/v1)?/?$", "")); // Accept URLs copied from curl examples.
                boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
                if (web && uri.getHost() != null) {
                    return uri;
                }
            } catch (IllegalArgumentException e) {
                throw invalidUrl(text);
            }
            throw invalidUrl(text);
        }

        /** Strips the user info from a URL, because it is not used for authentication and would appear in messages. */
        private static String withoutPassword(String url) {
            return url.replaceFirst("^((?:[A-Za-z]+:/*)?)[^/?#]*@", "$1");
        }

        private static CliException invalidUrl(String text) {
            return new CliException(
                    ExitCode.USAGE,
                    "invalid HTTP API URL '" + withoutPassword(text) + "'; expected a URL such as " + DEFAULT_API);
        }
    }
}
