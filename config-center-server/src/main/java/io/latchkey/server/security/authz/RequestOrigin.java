package io.latchkey.server.security.authz;

import java.util.regex.Pattern;

/**
 * The origin of a request.
 *
 * @param address the client's address
 * @param channel the component that received the request, such as {@code UI} or {@code Nacos}, or empty if unknown
 * @param clientInfo the client's unverified self-description, or empty
 */
public record RequestOrigin(String address, String channel, String clientInfo) {
    private static final int CLIENT_INFO_MAX = 150;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cntrl}\\p{Cf}\\u2028\\u2029]");

    /** @param route the route as it appears in the API description */
    public static String httpChannel(String route, Authentication authentication) {
        boolean forBrowsers = route.equals("/api/v1/access/sign-in") || route.equals("/api/v1/access/callback");
        return forBrowsers || authentication.credentialType() == Authentication.CredentialType.SESSION
                ? "UI"
                : "HTTP API";
    }

    /** Returns the self-description, sanitized and truncated. */
    public String sanitizedClientInfo() {
        String clean = UNPRINTABLE.matcher(clientInfo).replaceAll(" ");
        return clean.length() <= CLIENT_INFO_MAX ? clean : clean.substring(0, CLIENT_INFO_MAX - 3) + "...";
    }
}
