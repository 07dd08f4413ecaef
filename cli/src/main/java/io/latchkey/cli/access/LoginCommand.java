package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.AuthenticationRequiredException;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ClientCredentials;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.TokenStore;
import io.latchkey.server.api.access.CallerIdentity;
import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenLifetime;
import io.latchkey.server.api.access.TokenRequest;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "login",
        description = {
            "Sign in and store a token for later commands.",
            "Prompts for the user name and password. The token is stored in ~/.config/latchkey/logins.json"
                    + " ($$LATCHKEY_LOGIN_FILE), readable only by you."
        },
        footer = {
            "  latchkey login --api https://db1.example:8080",
            "  latchkey login --api https://db1.example:8080 --ca ca.crt --user ann   also stores --ca",
            "  latchkey logout --api https://db1.example:8080"
        })
public final class LoginCommand extends ClientCommand {
    @Mixin
    private final ApiOptions api = new ApiOptions();

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            converter = CreateTokenCommand.LifetimeConverter.class,
            defaultValue = "7d",
            description = "Lifetime of the login. Default: ${DEFAULT-VALUE}.")
    private TokenLifetime expires = TokenLifetime.DEFAULT;

    @Override
    protected int run() throws InterruptedException {
        if (expires.neverExpires()) {
            throw usageError("--expires must be a duration, such as 30d; for automation, use 'latchkey tokens create'");
        }
        List<URI> nodes = api.nodes();
        TokenStore logins = api.signIn().logins();
        Path place = logins.requireFile();
        ClientCredentials proof = api.signIn().passwordCredentials("User name for " + nodes.get(0));
        ApiClient client = api.client(proof);
        if (!client.get("/access/me", CallerIdentity.class).signInRequired()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "authentication is disabled on " + nodes.get(0)
                            + " because no users exist; create the first with: latchkey users add NAME --role admin");
        }
        TokenInfo created = createToken(client);
        TokenStore.Login before = logins.of(nodes.get(0));
        Path authority = api.authority(nodes);
        String user = String.valueOf(proof.user());
        logins.save(
                nodes,
                new TokenStore.Login(
                        user,
                        created.id(),
                        Objects.requireNonNull(created.secret()).token(),
                        authority == null ? null : authority.toAbsolutePath()));
        if (before != null) {
            LogoutCommand.revoke(client, before.id());
        }
        out().println("signed in to " + nodes.get(0) + " as " + user + " until " + ListTokensCommand.expiry(created)
                + " (" + place + ")");
        return ExitCode.OK;
    }

    /** Creates a token. A wrong password surfaces here, and the server's message suffices. */
    private TokenInfo createToken(ApiClient client) throws InterruptedException {
        try {
            return client.send(
                    "POST",
                    AdminCommand.TOKENS,
                    new TokenRequest("login", null, true, false, expires),
                    TokenInfo.class);
        } catch (AuthenticationRequiredException e) {
            throw new CliException(e.exitCode(), e.detail());
        }
    }
}
