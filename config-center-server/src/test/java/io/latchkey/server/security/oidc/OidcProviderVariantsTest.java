package io.latchkey.server.security.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The quirks of real identity providers. */
@Tag("e2e")
class OidcProviderVariantsTest {
    private static final long NOW_MS = 1_000_000;
    private static final String ROLES =
            "dev=editor, company/ops=admin, \"CN=Ops, all,OU=Groups,DC=company\"=admin, CORP\\Domain Users=viewer";

    private static final String NAME = "ann@company.example";

    private FakeOidcProvider idp;

    @BeforeEach
    void open() throws Exception {
        idp = new FakeOidcProvider();
    }

    @AfterEach
    void close() {
        idp.close();
    }

    private OidcProvider provider(String groupsClaim, @Nullable String scopes) {
        return provider(idp.address(), groupsClaim, scopes, Set.of());
    }

    private static OidcProvider provider(
            String address, String groupsClaim, @Nullable String scopes, Set<String> tenants) {
        return new OidcProvider(new OidcConfig(
                address,
                FakeOidcProvider.CLIENT,
                FakeOidcProvider.SECRET,
                new OidcConfig.UserMapping("preferred_username", groupsClaim, GroupRoleMapping.parse(ROLES), tenants),
                "https://config.example" + OidcConfig.CALLBACK,
                scopes,
                null));
    }

    private OidcProvider.AuthenticatedUser signIn(String groupsClaim) throws OidcSignInException {
        return signIn(provider(groupsClaim, null));
    }

    private OidcProvider.AuthenticatedUser signIn(OidcProvider provider) throws OidcSignInException {
        OidcProvider.AuthorizationRedirect redirect = provider.begin(NOW_MS);
        return provider.complete(
                redirect.cookie(), idp.visit(redirect.address()).get("state"), "code", NOW_MS);
    }

    private String requestedScopes(@Nullable String scopes) throws OidcSignInException {
        return idp.visit(provider("groups", scopes).begin(NOW_MS).address()).get("scope");
    }

    @Test
    void default_scopes_are_limited_to_those_the_provider_supports() throws Exception {
        assertThat(requestedScopes(null)).isEqualTo("openid profile email groups");
        idp.discovery.put("scopes_supported", new JsonArray(List.of("openid", "email", "profile", "roles")));
        assertThat(requestedScopes(null)).isEqualTo("openid profile email");
        assertThat(requestedScopes("openid User.Read")).isEqualTo("openid User.Read");
    }

    @Test
    void authorization_endpoint_with_a_query_gets_parameters_appended() throws Exception {
        idp.discovery.put("authorization_endpoint", idp.address() + "/authorize?p=sign-in");
        assertThat(provider("groups", null).begin(NOW_MS).address())
                .startsWith(idp.address() + "/authorize?p=sign-in&client_id=");
    }

    @Test
    void client_authentication_works_with_basic_and_form_credentials() throws Exception {
        assertThat(signIn("groups").roles()).containsExactly("editor");
        idp.clientInForm = true;
        assertThat(signIn("groups").roles()).containsExactly("editor");
    }

    @Test
    void sign_in_tolerates_a_slow_jwks_endpoint() throws Exception {
        idp.keysDelayMs = 700;
        assertThat(signIn("groups").name()).isEqualTo("ann");
    }

    /** By default, Keycloak puts roles only in the access token. Its groups are paths. */
    @Test
    void keycloak_roles_and_group_paths_are_mapped() throws Exception {
        idp.identity.remove("groups");
        idp.userInfo = new JsonObject().put("sub", "1").put("preferred_username", "ann");
        idp.access.put("realm_access", Map.of("roles", List.of("offline_access", "dev")));
        idp.access.put("resource_access", Map.of(FakeOidcProvider.CLIENT, Map.of("roles", List.of("dev"))));
        assertThat(signIn("realm_access.roles").roles()).containsExactly("editor");
        assertThat(signIn("resource_access." + FakeOidcProvider.CLIENT + ".roles")
                        .roles())
                .containsExactly("editor");
        idp.identity.put("groups", List.of("/company/ops"));
        assertThat(signIn("groups").roles()).containsExactly("admin");
        idp.identity.put("groups", List.of("/playground/company/ops", "/playground/dev"));
        assertThatThrownBy(() -> signIn("groups"))
                .isInstanceOfSatisfying(
                        OidcSignInException.class,
                        e -> assertThat(e.kind()).isEqualTo(OidcSignInException.FailureType.NO_ROLE));
    }

    /** With more than 200 groups, the token contains a link to the groups instead. */
    @Test
    void entra_group_overage_is_resolved_from_the_graph_endpoint() throws Exception {
        idp.identity.put("preferred_username", "ann@company.example");
        idp.identity.remove("groups");
        idp.identity.put("_claim_names", Map.of("groups", "src1"));
        idp.identity.put(
                "_claim_sources", Map.of("src1", Map.of("endpoint", idp.address() + "/v1.0/me/getMemberObjects")));
        idp.overageGroups = List.of("0b1c", "dev");
        assertThat(signIn("groups"))
                .isEqualTo(
                        new OidcProvider.AuthenticatedUser(idp.address(), "1", NAME, List.of(NAME), List.of("editor")));
        OidcIdentityResolver.Claims old = new OidcIdentityResolver.Claims(List.of(Map.of(
                "_claim_names",
                Map.of("groups", "src1"),
                "_claim_sources",
                Map.of("src1", Map.of("endpoint", "https://graph.windows.net/a-tenant/users/1/getMemberObjects")))));
        assertThat(OidcIdentityResolver.GroupOverage.groupsUrl(old, "groups"))
                .isEqualTo("https://graph.microsoft.com/v1.0/me/getMemberObjects");
    }

    /** One endpoint serves all tenants. Each tenant is a separate issuer and must be allowlisted. */
    @Test
    void multi_tenant_entra_accepts_only_configured_tenants() throws Exception {
        String ours = "11111111-2222-3333-4444-555555555555";
        String common = idp.address() + "/common/v2.0";
        idp.discovery.put("issuer", idp.address() + "/{tenantid}/v2.0");
        assertThatThrownBy(() -> signIn(provider(common, "groups", null, Set.of())))
                .isInstanceOfSatisfying(
                        OidcSignInException.class,
                        e -> assertThat(e.kind()).isEqualTo(OidcSignInException.FailureType.SET_UP_WRONGLY))
                .hasMessageContaining("http.oidcTenants");
        OidcProvider provider = provider(common, "groups", null, Set.of(ours));
        idp.identity.put("iss", idp.address() + "/" + ours + "/v2.0");
        assertThat(signIn(provider).issuer()).isEqualTo(idp.address() + "/" + ours + "/v2.0");
        for (String other : List.of("/99999999-2222-3333-4444-555555555555/v2.0", "/{tenantid}/v2.0", "")) {
            idp.identity.put("iss", idp.address() + other);
            assertThatThrownBy(() -> signIn(provider)).hasMessageContaining("failed validation");
        }
    }

    @Test
    void issuer_that_differs_from_the_configured_url_keeps_the_same_accounts() throws Exception {
        idp.discovery.put("issuer", "https://login.example/realms/company");
        idp.identity.put("iss", "https://login.example/realms/company");
        assertThat(signIn("groups").issuer()).isEqualTo(idp.address());
        idp.identity.put("iss", idp.address());
        assertThatThrownBy(() -> signIn("groups")).hasMessageContaining("failed validation");
        idp.discovery.put("issuer", idp.address() + "/");
        idp.identity.put("iss", idp.address() + "/");
        assertThat(signIn("groups").issuer()).isEqualTo(idp.address());
    }

    /** Entra ID URLs with a tenant's domain name, for the v1 endpoint and for B2C directories. */
    @ParameterizedTest
    @CsvSource({
        "https://login.microsoftonline.com/company.example/v2.0, https://login.microsoftonline.com/1f-a/v2.0, true",
        "https://login.microsoftonline.com/1f-a, https://sts.windows.net/1f-a/, true",
        "https://c.b2clogin.com/c.onmicrosoft.com/sign-in/v2.0, https://c.b2clogin.com/1f-a/v2.0/, true",
        "https://login.microsoftonline.com/1f-a/v2.0, https://login.example/1f-a/v2.0, false",
        "https://login.example/1f-a/v2.0, https://login.microsoftonline.com/1f-a/v2.0, false",
        "https://login.microsoftonline.com.example/x, https://sts.windows.net/1f-a/, false",
        "http://login.microsoftonline.com/x, https://sts.windows.net/1f-a/, false",
    })
    void tenant_placeholder_is_expanded_only_for_microsoft_urls(String address, String issuer, boolean accepted)
            throws Exception {
        String all = issuer.replace("1f-a", "{tenantid}");
        assertThat(TrustedIssuers.of(issuer, address, Set.of()).names()).containsExactly(issuer);
        if (accepted) {
            assertThat(TrustedIssuers.of(all, address, Set.of("1f-a")).names()).containsExactly(issuer);
        } else {
            assertThatThrownBy(() -> TrustedIssuers.of(all, address, Set.of("1f-a")))
                    .hasMessageEndingWith("to " + all);
        }
    }

    /** Okta's ID token is minimal, and the other claims come from the UserInfo endpoint. */
    @Test
    void okta_claims_are_read_from_user_info_with_a_matching_subject() throws Exception {
        idp.identity.clear();
        idp.userInfo = new JsonObject()
                .put("sub", "1")
                .put("preferred_username", "ann@company.example")
                .put("groups", new JsonArray(List.of("Everyone", "dev")));
        assertThat(signIn("groups").name()).isEqualTo("ann@company.example");
        idp.userInfo.put("sub", "somebody else");
        assertThatThrownBy(() -> signIn("groups"))
                .isInstanceOfSatisfying(
                        OidcSignInException.class,
                        e -> assertThat(e.kind()).isEqualTo(OidcSignInException.FailureType.SET_UP_WRONGLY))
                .hasMessageContaining("claim");
    }

    /** AD FS uses other claim names, and encodes a single group as a string. */
    @Test
    void ad_fs_claim_names_and_single_group_strings_are_supported() throws Exception {
        idp.identity.clear();
        idp.identity.put("upn", "ann@company.example");
        idp.identity.put("group", "CORP\\Domain Users");
        assertThat(signIn("group"))
                .isEqualTo(
                        new OidcProvider.AuthenticatedUser(idp.address(), "1", NAME, List.of(NAME), List.of("viewer")));
        idp.identity.put("group", List.of("CN=Ops, all,OU=Groups,DC=company"));
        assertThat(signIn("group").roles()).containsExactly("admin");
    }

    @Test
    void groups_claim_may_contain_objects() throws Exception {
        idp.identity.put("groups", List.of(Map.of("id", "7", "name", "dev")));
        assertThat(signIn("groups").roles()).containsExactly("editor");
        idp.identity.put("groups", Map.of("dev", Map.of("7", "company.example"), "company/ops", false));
        assertThat(signIn("groups").roles()).containsExactly("editor");
    }

    @Test
    void provider_errors_are_reported_only_for_a_valid_state() throws Exception {
        OidcProvider provider = provider("groups", null);
        OidcProvider.AuthorizationRedirect redirect = provider.begin(NOW_MS);
        String state = idp.visit(redirect.address()).get("state");
        assertThat(provider.declined(redirect.cookie(), state, "invalid_scope", "Invalid scopes: a", NOW_MS))
                .hasMessage(
                        "the identity provider returned an error: invalid_scope: Invalid scopes: a; check http.oidcScopes")
                .returns(OidcSignInException.FailureType.SET_UP_WRONGLY, OidcSignInException::kind);
        assertThat(provider.declined(redirect.cookie(), "of-a-stranger", "x", "call this number", NOW_MS))
                .hasMessageNotContaining("number")
                .returns(OidcSignInException.FailureType.BEGIN_AGAIN, OidcSignInException::kind);
        idp.discovery.put("token_endpoint_auth_methods_supported", new JsonArray(List.of("private_key_jwt")));
        assertThatThrownBy(() -> signIn("groups"))
                .isInstanceOfSatisfying(
                        OidcSignInException.class,
                        e -> assertThat(e.kind()).isEqualTo(OidcSignInException.FailureType.SET_UP_WRONGLY))
                .hasMessageContaining("client_secret_basic");
    }

    @Test
    void group_role_mapping_is_parsed_or_rejected_with_the_reason() {
        assertThat(GroupRoleMapping.parse(" a b = editor ,\n\"x \"\"y\"\", z\"=viewer, a=b=admin,, a b=viewer,")
                        .roles())
                .isEqualTo(Map.of(
                        "a b", Set.of("editor", "viewer"),
                        "x \"y\", z", Set.of("viewer"),
                        "a=b", Set.of("admin")));
        assertThat(GroupRoleMapping.parse("").roles()).isEmpty();
        assertThatThrownBy(() -> GroupRoleMapping.parse("dev=editor, CN=ops,OU=groups=admin"))
                .hasMessageContaining("must be quoted");
        assertThatThrownBy(() -> GroupRoleMapping.parse("dev=editor, ops"))
                .hasMessage("'ops' must start with GROUP=ROLE");
        assertThatThrownBy(() -> GroupRoleMapping.parse("\"dev=editor")).hasMessageContaining("GROUP=ROLE");
    }
}
