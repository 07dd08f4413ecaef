package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.AuthenticationRequiredException;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ClientCredentials;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.TokenStore;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
            converter = DurationConverter.class,
            defaultValue = "7d",
            description = "Lifetime of the login. Default: ${DEFAULT-VALUE}.")
    private Duration expires = Duration.ofDays(7);

    @Override
    protected int run() throws InterruptedException {
        List<URI> nodes = api.nodes();
        TokenStore logins = api.signIn().logins();
        Path place = logins.requireFile();
        ClientCredentials proof = api.signIn().passwordCredentials("User name for " + nodes.get(0));
        ApiClient client = api.client(proof);
        JsonNode me = client.get("/access/me");
        if (!me.path("signInRequired").asBoolean()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "authentication is disabled on " + nodes.get(0)
                            + " because no users exist; create the first with: latchkey users add NAME --role admin");
        }
        JsonNode created = createToken(client, me.path("roles"));
        TokenStore.Login before = logins.of(nodes.get(0));
        Path authority = api.authority(nodes);
        String user = String.valueOf(proof.user());
        logins.save(
                nodes,
                new TokenStore.Login(
                        user,
                        created.path("id").asText(),
                        created.path("token").asText(),
                        authority == null ? null : authority.toAbsolutePath()));
        if (before != null) {
            LogoutCommand.revoke(client, before.id());
        }
        out().println("signed in to " + nodes.get(0) + " as " + user + " until " + ListTokensCommand.expiry(created)
                + " (" + place + ")");
        return ExitCode.OK;
    }

    /** Creates a token. A wrong password surfaces here, and the server's message suffices. */
    private JsonNode createToken(ApiClient client, JsonNode roles) throws InterruptedException {
        Map<String, Object> body = CreateTokenCommand.body("login", roles, expires);
        body.put("personal", true);
        try {
            return client.sendJson("POST", AdminCommand.TOKENS, body);
        } catch (AuthenticationRequiredException e) {
            throw new CliException(e.exitCode(), e.detail());
        }
    }
}
