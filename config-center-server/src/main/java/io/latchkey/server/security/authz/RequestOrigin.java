package io.latchkey.server.security.authz;

/**
 * Where a request comes from.
 *
 * @param address of the client
 * @param way the part of the server that took it, as {@code UI} or {@code Nacos}; empty if nobody has told it
 * @param says what the client says of itself. Nobody has proved that; empty if it says nothing
 */
public record RequestOrigin(String address, String way, String says) {
    private static final int SAYS_MAX = 150;

    /** @param route as the API describes it */
    public static String wayByHttp(String route, Authentication proof) {
        boolean forBrowsers = route.equals("/api/v1/access/sign-in") || route.equals("/api/v1/access/callback");
        return forBrowsers || proof.means() == Authentication.Means.SESSION ? "UI" : "HTTP API";
    }

    /** Without what could confuse its reader, and not longer than useful. */
    public String saysInShort() {
        String clean = says.replaceAll("[\\p{Cntrl}\\p{Cf}\\u2028\\u2029]", " ");
        return clean.length() <= SAYS_MAX ? clean : clean.substring(0, SAYS_MAX - 3) + "...";
    }
}
