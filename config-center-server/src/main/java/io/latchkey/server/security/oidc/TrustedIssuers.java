package io.latchkey.server.security.oidc;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whose tokens count. A provider should call itself as it is called here (OpenID Connect Discovery 1.0, 4.3). If it
 * calls itself otherwise, the address in the settings still says whom to believe, so people get in, and the log says
 * what to correct. Microsoft's has several addresses for one company and one for all companies, and none of them need
 * be the name in the tokens. All these are its own, so what it says at one of them counts, but for people of companies
 * that nobody has named.
 *
 * @param names of which a token must have one
 * @param several whether each is a company of its own, with its own people
 */
record TrustedIssuers(Set<String> names, boolean several) {
    private static final Logger log = LoggerFactory.getLogger(TrustedIssuers.class);
    private static final String TENANT = "{tenantid}";
    private static final List<String> ALL_TENANTS = List.of("common", "organizations", "consumers");

    /** Of all its clouds; a dot in front stands for any name before it. */
    private static final List<String> MICROSOFTS = List.of(
            "login.microsoftonline.com",
            "login.microsoft.com",
            "login.windows.net",
            "sts.windows.net",
            "login.microsoftonline.us",
            "login.partner.microsoftonline.cn",
            "login.chinacloudapi.cn",
            "sts.chinacloudapi.cn",
            ".b2clogin.com",
            ".ciamlogin.com");

    /**
     * What a provider's description allows.
     *
     * @param said how the provider calls itself; null if it does not say
     * @param address where its description was found
     * @param tenants who is let in by a provider that serves several companies
     * @throws OidcProvider.Refused if it lets everybody in; the message says what to set
     */
    static TrustedIssuers of(@Nullable String said, String address, Set<String> tenants) throws OidcProvider.Refused {
        if (said == null) {
            return new TrustedIssuers(Set.of(address), false);
        }
        boolean several = said.contains(TENANT);
        boolean itself = several
                ? ALL_TENANTS.stream().anyMatch(all -> same(said.replace(TENANT, all), address))
                : same(said, address);
        boolean strange = !itself && !(isMicrosofts(said) && isMicrosofts(address));
        if (strange && several) {
            throw OidcProvider.Refused.setUpWrongly("the identity provider at " + address + " reports the issuer "
                    + said + "; set http.oidcIssuer to " + said);
        } else if (strange) {
            log.warn(
                    "the identity provider at {} (http.oidcIssuer) reports the issuer {}, which is used to validate its"
                            + " tokens; set http.oidcIssuer to that value if possible",
                    address,
                    said);
        }
        if (several && tenants.isEmpty()) {
            throw OidcProvider.Refused.setUpWrongly(address
                    + " is a multi-tenant issuer that accepts users of any organization; set http.oidcIssuer to your"
                    + " tenant, such as https://login.microsoftonline.com/TENANT-ID/v2.0, or list the allowed tenant IDs"
                    + " in http.oidcTenants");
        }
        return several
                ? new TrustedIssuers(
                        tenants.stream().map(id -> said.replace(TENANT, id)).collect(Collectors.toSet()), true)
                : new TrustedIssuers(Set.of(said), false);
    }

    /** People leave out the last slash, and some providers have one. */
    private static boolean same(String one, String other) {
        return one.replaceAll("/$", "").equals(other.replaceAll("/$", ""));
    }

    private static boolean isMicrosofts(String address) {
        try {
            URI uri = URI.create(address.replace(TENANT, "all"));
            String host = uri.getHost() == null ? "" : uri.getHost().toLowerCase(Locale.ROOT);
            return "https".equalsIgnoreCase(uri.getScheme())
                    && MICROSOFTS.stream()
                            .anyMatch(known -> known.startsWith(".") ? host.endsWith(known) : host.equals(known));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
