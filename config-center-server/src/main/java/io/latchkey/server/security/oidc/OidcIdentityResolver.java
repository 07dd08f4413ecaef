package io.latchkey.server.security.oidc;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the name and groups of an authenticated user. Many providers include them in the ID token; others return
 * them only on request, or in the access token.
 */
record OidcIdentityResolver(
        String issuer,
        OidcConfig.UserMapping people,
        OidcHttpClient http,
        OidcDiscoveryMetadata provider,
        JwtVerifier tokens) {
    private static final String DEFAULT_NAME_CLAIM = "preferred_username";
    /** The maximum length of an email address. */
    private static final int NAME_MAX = 254;
    /**
     * The claims in which AD FS and other providers put the name. Names need not be unique, because the subject
     * identifies the user.
     */
    private static final List<String> FALLBACK_NAME_CLAIMS = List.of("upn", "email", "unique_name");

    /**
     * @param identity the claims of the ID token
     * @param accessToken the token for requesting more claims, or null
     */
    OidcProvider.AuthenticatedUser find(Map<String, Object> identity, @Nullable String accessToken)
            throws OidcSignInException {
        String subject = String.valueOf(identity.get("sub"));
        Claims claims = new Claims(List.of(identity));
        String place = GroupOverage.groupsUrl(claims, people.groupsClaim());
        if (accessToken != null) {
            if (place != null) {
                claims = claims.and(GroupOverage.fetchGroups(http, place, accessToken, people.groupsClaim()));
            }
            if (name(claims) == null || claims.find(people.groupsClaim()) == null) {
                claims = claims.and(userInfo(accessToken, subject));
            }
            if (claims.find(people.groupsClaim()) == null) {
                claims = claims.and(tokens.additionalClaims(accessToken, subject));
            }
        }
        String name = name(claims);
        if (name == null) {
            throw OidcSignInException.misconfigured("the identity provider did not return the claim '"
                    + people.nameClaim() + "' (http.oidcNameClaim); available claims: " + claims.names());
        }
        // Use the configured URL, which is stable for existing users. With multiple tenants, each has its own users.
        String of = provider.issuers().multiTenant() ? String.valueOf(identity.get("iss")) : issuer;
        List<String> groups = claims.groups(people.groupsClaim());
        OidcProvider.AuthenticatedUser person = new OidcProvider.AuthenticatedUser(
                of, subject, name, names(claims, name), people.roles().rolesFor(groups));
        if (person.roles().isEmpty()) {
            throw noRole(person, groups, claims);
        }
        return person;
    }

    private @Nullable String name(Claims claims) {
        String name = claims.text(people.nameClaim());
        if (name == null && people.nameClaim().equals(DEFAULT_NAME_CLAIM)) {
            for (String other : FALLBACK_NAME_CLAIMS) {
                name = name == null ? claims.text(other) : name;
            }
        }
        return name;
    }

    /** Returns the names by which other users are matched to the same person. */
    private static List<String> names(Claims claims, String name) {
        Set<String> names = new LinkedHashSet<>();
        String confirmed = "true".equals(String.valueOf(claims.find("email_verified"))) ? claims.text("email") : null;
        for (String known : new String[] {name, claims.text(DEFAULT_NAME_CLAIM), confirmed}) {
            if (known != null && known.length() <= NAME_MAX) {
                names.add(known);
            }
        }
        return List.copyOf(names);
    }

    private OidcSignInException noRole(OidcProvider.AuthenticatedUser person, List<String> groups, Claims claims) {
        String reason = person.name() + " is not in any group that is mapped to a role (http.oidcRoles): ";
        return claims.find(people.groupsClaim()) == null
                ? OidcSignInException.noRole(
                        reason + "the identity provider did not return the claim '" + people.groupsClaim()
                                + "' (http.oidcGroupsClaim); available claims: " + claims.names(),
                        null)
                : OidcSignInException.noRole(
                        reason + "the identity provider returned "
                                + (groups.size() > 20 ? groups.size() + " groups" : groups),
                        person);
    }

    /** Returns the UserInfo claims, or an empty map if there are none or they describe another subject. */
    private Map<String, Object> userInfo(String accessToken, String subject) throws OidcSignInException {
        if (provider.userInfo() == null) {
            return Map.of();
        }
        ProviderResponse response = http.fetch(OidcHttpClient.requestTo(provider.userInfo())
                .header("Authorization", "Bearer " + accessToken)
                .header("Accept", "application/json"));
        if (!response.isOk()) {
            return Map.of(); // AD FS and others return nothing here; the ID token may suffice.
        }
        if (!response.body().stripLeading().startsWith("{")) {
            return tokens.additionalClaims(response.body().strip(), subject);
        }
        JsonObject body = response.json();
        return subject.equals(body.getValue("sub")) ? body.getMap() : Map.of();
    }

    /**
     * Fetches the groups of a user who has too many to fit in a token. Entra then names an endpoint that can be queried
     * with the access token.
     */
    static final class GroupOverage {
        /** The replacements for the retired hosts that Entra's clouds still name. */
        private static final Map<String, String> REPLACEMENT_HOSTS = Map.of(
                "graph.windows.net", "graph.microsoft.com",
                "graph.microsoftazure.us", "graph.microsoft.us",
                "graph.chinacloudapi.cn", "microsoftgraph.chinacloudapi.cn");

        private GroupOverage() {}

        /** Returns the URL to query for groups, or null if they are in the token or there are none. */
        static @Nullable String groupsUrl(Claims claims, String groupsClaim) {
            if (claims.find("_claim_names") instanceof Map<?, ?> names
                    && names.get(groupsClaim) instanceof String source
                    && claims.find("_claim_sources") instanceof Map<?, ?> sources
                    && sources.get(source) instanceof Map<?, ?> found
                    && found.get("endpoint") instanceof String endpoint) {
                for (Map.Entry<String, String> host : REPLACEMENT_HOSTS.entrySet()) {
                    if (endpoint.startsWith("https://" + host.getKey() + "/")) {
                        return "https://" + host.getValue() + "/v1.0/me/getMemberObjects";
                    }
                }
                return endpoint;
            }
            return null;
        }

        /** @throws OidcSignInException if the groups cannot be fetched; the message suggests a fix */
        static Map<String, Object> fetchGroups(
                OidcHttpClient http, String place, String accessToken, String groupsClaim) throws OidcSignInException {
            ProviderResponse response = http.fetch(OidcHttpClient.requestTo(place)
                    .header("Authorization", "Bearer " + accessToken)
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("{\"securityEnabledOnly\":false}")));
            if (!response.isOk()) {
                throw OidcSignInException.misconfigured(
                        "your groups do not fit into the ID token, and the identity provider did not list them ("
                                + response.error()
                                + "); emit only the groups assigned to this application, or grant the application User.Read and set"
                                + " http.oidcScopes to \"openid profile email User.Read\"");
            }
            Object groups = response.json().getValue("value");
            return Map.of(groupsClaim, groups instanceof JsonArray all ? all.getList() : List.of());
        }
    }

    /**
     * A user's claims, from one or more sources. Each provider has its own format for groups.
     *
     * @param places the sources, in order of precedence
     */
    record Claims(List<Map<String, Object>> places) {
        /** The fields that hold the name of a group that is an object. */
        private static final List<String> NAMES = List.of("name", "displayName", "display", "path", "id", "value");

        Claims {
            places = List.copyOf(places);
        }

        Claims and(Map<String, Object> more) {
            List<Map<String, Object>> all = new ArrayList<>(places);
            all.add(more);
            return new Claims(all);
        }

        /** Returns a claim, or null if it is absent. The name may be a path such as {@code realm_access.roles}. */
        @Nullable
        Object find(String name) {
            for (Map<String, Object> place : places) {
                Object found = within(place, name);
                if (found != null) {
                    return found;
                }
            }
            return null;
        }

        /** A path segment, such as a claim name or client ID, may itself contain dots, as URLs do. */
        private static @Nullable Object within(Map<?, ?> place, String name) {
            Object itself = place.get(name);
            for (int dot = name.indexOf('.'); itself == null && dot >= 0; dot = name.indexOf('.', dot + 1)) {
                if (place.get(name.substring(0, dot)) instanceof Map<?, ?> inner) {
                    itself = within(inner, name.substring(dot + 1));
                }
            }
            return itself;
        }

        /** Returns a string or numeric claim as text, otherwise null. */
        @Nullable
        String text(String name) {
            Object found = find(name);
            return found instanceof String || found instanceof Number ? found.toString() : null;
        }

        /**
         * Returns the groups in a claim, which may be a string, a list of strings or objects, or an object keyed by
         * group.
         */
        List<String> groups(String name) {
            Object found = find(name);
            List<String> groups = new ArrayList<>();
            if (found instanceof Collection<?> all) {
                all.forEach(each -> groups.addAll(namesOf(each)));
            } else if (found instanceof Map<?, ?> object) {
                object.forEach((group, value) -> {
                    if (value != null && !Boolean.FALSE.equals(value)) {
                        groups.add(String.valueOf(group));
                    }
                });
            } else {
                groups.addAll(namesOf(found));
            }
            return groups;
        }

        private static List<String> namesOf(@Nullable Object group) {
            if (group instanceof Map<?, ?> object) {
                return NAMES.stream()
                        .map(object::get)
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .toList();
            }
            return group instanceof String || group instanceof Number ? List.of(group.toString()) : List.of();
        }

        /** Lists all claim names, to help an operator find the right one. */
        String names() {
            return String.join(
                    ", ",
                    places.stream()
                            .flatMap(place -> place.keySet().stream())
                            .distinct()
                            .sorted()
                            .toList());
        }
    }
}
