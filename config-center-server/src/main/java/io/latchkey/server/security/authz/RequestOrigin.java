package io.latchkey.server.security.authz;

/**
 * The origin of a request.
 *
 * @param address the client's address
 * @param way the component that received the request, such as {@code UI} or {@code Nacos}, or empty if unknown
 * @param says the client's unverified self-description, or empty
 */
public record RequestOrigin(String address, String way, String says) {
    private static final int SAYS_MAX = 150;

    /** @param route the route as it appears in the API description */
    public static String wayByHttp(String route, Authentication proof) {
        boolean forBrowsers = route.equals("/api/v1/access/sign-in") || route.equals("/api/v1/access/callback");
        return forBrowsers || proof.means() == Authentication.Means.SESSION ? "UI" : "HTTP API";
    }

    /** Returns the self-description, sanitized and truncated. */
    public String saysInShort() {
        String clean = says.replaceAll("[\\p{Cntrl}\\p{Cf}\\u2028\\u2029]", " ");
        return clean.length() <= SAYS_MAX ? clean : clean.substring(0, SAYS_MAX - 3) + "...";
    }
}
