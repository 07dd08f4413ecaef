package io.latchkey.cli.access;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiOptions;
import io.latchkey.cli.support.AuthenticationRequiredException;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ClientCredentials;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.NoContent;
import io.latchkey.cli.support.TokenStore;
import io.latchkey.server.api.access.TokenList;
import java.net.URI;
import java.util.List;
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
        TokenList before;
        try {
            before = client.get(AdminCommand.TOKENS, TokenList.class);
        } catch (AuthenticationRequiredException e) {
            if (created.isGiven()) {
                throw new CliException(
                        "nothing was revoked: the login has expired or was revoked; run 'latchkey login', and"
                                + " then 'latchkey tokens revoke ID' for each application token");
            }
            return;
        }
        if (created.isGiven()) {
            client.send("DELETE", created.path(id), null, NoContent.class);
        } else {
            revoke(client, id);
        }
        created.notes(before, List.of(id)).forEach(this::printNote);
    }

    /** Revokes a token. It is not an error if the token is already invalid. */
    static void revoke(ApiClient client, String id) throws InterruptedException {
        try {
            client.send("DELETE", AdminCommand.TOKENS + "/" + KeyName.encode(id), null, NoContent.class);
        } catch (AuthenticationRequiredException e) {
            return; // It has expired or was already revoked.
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
        }
    }
}
