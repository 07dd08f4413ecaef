package io.latchkey.server.security.oidc;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;

/** @param status the HTTP status code */
record ProviderResponse(int status, String body) {
    boolean isOk() {
        return status == 200;
    }

    JsonObject json() throws OidcSignInException {
        try {
            return new JsonObject(body);
        } catch (DecodeException e) {
            throw OidcSignInException.misconfigured("the identity provider's response is not valid JSON");
        }
    }

    /** Returns the error and its description on one line, or the status. */
    String error() {
        try {
            JsonObject json = new JsonObject(body);
            if (json.getValue("error") instanceof String error) {
                return OidcHttpClient.formatError(error, json.getString("error_description"));
            }
        } catch (DecodeException | ClassCastException e) {
            return "status " + status; // An HTML page.
        }
        return "status " + status;
    }
}
