package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.AuthenticationRequiredException;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ClientCredentials;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.TokenStore;
import java.net.URI;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "logout",
        description = "Revoke and delete the token stored by 'latchkey login'.",
        footer = {"  latchkey logout", "  latchkey logout --api https://db1.example:8080"})
public final class LogoutCommand extends ClientCommand {
    @Mixin
    private final ApiOptions api = new ApiOptions();

    @Mixin
    private final LoginTokensOption created = new LoginTokensOption();

    @Override
    protected int run() throws InterruptedException {
        TokenStore logins = api.signIn().logins();
        for (URI node : api.nodes()) {
            TokenStore.Login login = logins.of(node);
            if (login == null) {
                out().println("you are not signed in to " + node);
                continue;
            }
            signOut(api.client(ClientCredentials.token(login.token())), login.id());
            logins.remove(login.id());
            out().println("signed out " + login.user() + " from " + node);
        }
        return ExitCode.OK;
    }

    private void signOut(ApiClient client, String id) throws InterruptedException {
        JsonNode before;
        try {
            before = client.send("GET", AdminCommand.TOKENS, Map.of(), null);
        } catch (AuthenticationRequiredException e) {
            if (created.isGiven()) {
                throw new CliException(
                        "nothing was revoked: the login has expired or was revoked; run 'latchkey login', and"
                                + " then 'latchkey tokens revoke ID' for each application token");
            }
            return;
        }
        if (created.isGiven()) {
            client.send("DELETE", created.path(id), Map.of(), null);
        } else {
            revoke(client, id);
        }
        created.notes(before, List.of(id)).forEach(this::printNote);
    }

    /** Revokes a token. It is not an error if the token is already invalid. */
    static void revoke(ApiClient client, String id) throws InterruptedException {
        try {
            client.send("DELETE", AdminCommand.TOKENS + "/" + KeyName.encode(id), Map.of(), null);
        } catch (AuthenticationRequiredException e) {
            return; // It has expired or was already revoked.
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
        }
    }
}
