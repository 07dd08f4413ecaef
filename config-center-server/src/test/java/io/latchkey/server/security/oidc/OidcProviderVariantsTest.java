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

/** Providers as companies have them, each with habits of its own. */
@Tag("e2e")
class OidcProviderVariantsTest {
    private static final long NOW_MS = 1_000_000;
    private static final String ROLES =
            "dev=editor, company/ops=admin, \"CN=Ops, all,OU=Groups,DC=company\"=admin, CORP\\Domain Users=viewer";

    private static final String NAME = "ann@company.example";

    private FakeOidcProvider there;

    @BeforeEach
    void open() throws Exception {
        there = new FakeOidcProvider();
    }

    @AfterEach
    void close() {
        there.close();
    }

    private OidcProvider provider(String groupsClaim, @Nullable String scopes) {
        return provider(there.address(), groupsClaim, scopes, Set.of());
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
        OidcProvider.AuthorizationRedirect begun = provider.begin(NOW_MS);
        return provider.complete(begun.cookie(), there.visit(begun.address()).get("state"), "code", NOW_MS);
    }

    private String asked(@Nullable String scopes) throws OidcSignInException {
        return there.visit(provider("groups", scopes).begin(NOW_MS).address()).get("scope");
    }

    @Test
    void only_scopes_that_the_provider_has_are_asked_for() throws Exception {
        assertThat(asked(null)).isEqualTo("openid profile email groups");
        there.description.put("scopes_supported", new JsonArray(List.of("openid", "email", "profile", "roles")));
        assertThat(asked(null)).isEqualTo("openid profile email");
        assertThat(asked("openid User.Read")).isEqualTo("openid User.Read");
    }

    @Test
    void an_address_that_has_a_query_gets_no_second_one() throws Exception {
        there.description.put("authorization_endpoint", there.address() + "/authorize?p=sign-in");
        assertThat(provider("groups", null).begin(NOW_MS).address())
                .startsWith(there.address() + "/authorize?p=sign-in&client_id=");
    }

    @Test
    void the_servers_prove_who_they_are_as_the_provider_wants_it() throws Exception {
        assertThat(signIn("groups").roles()).containsExactly("editor");
        there.clientInForm = true;
        assertThat(signIn("groups").roles()).containsExactly("editor");
    }

    @Test
    void keys_may_take_a_while() throws Exception {
        there.keysDelayMs = 700;
        assertThat(signIn("groups").name()).isEqualTo("ann");
    }

    /** Roles stand in the access token alone, unless somebody changes that; groups have paths. */
    @Test
    void keycloak() throws Exception {
        there.identity.remove("groups");
        there.userInfo = new JsonObject().put("sub", "1").put("preferred_username", "ann");
        there.access.put("realm_access", Map.of("roles", List.of("offline_access", "dev")));
        there.access.put("resource_access", Map.of(FakeOidcProvider.CLIENT, Map.of("roles", List.of("dev"))));
        assertThat(signIn("realm_access.roles").roles()).containsExactly("editor");
        assertThat(signIn("resource_access." + FakeOidcProvider.CLIENT + ".roles")
                        .roles())
                .containsExactly("editor");
        there.identity.put("groups", List.of("/company/ops"));
        assertThat(signIn("groups").roles()).containsExactly("admin");
        there.identity.put("groups", List.of("/playground/company/ops", "/playground/dev"));
        assertThatThrownBy(() -> signIn("groups")).hasMessageContaining("not in any group that is mapped to a role");
    }

    /** The token names the place of the groups when there are more than 200. */
    @Test
    void entra() throws Exception {
        there.identity.put("preferred_username", "ann@company.example");
        there.identity.remove("groups");
        there.identity.put("_claim_names", Map.of("groups", "src1"));
        there.identity.put(
                "_claim_sources", Map.of("src1", Map.of("endpoint", there.address() + "/v1.0/me/getMemberObjects")));
        there.manyGroups = List.of("0b1c", "dev");
        assertThat(signIn("groups"))
                .isEqualTo(new OidcProvider.AuthenticatedUser(
                        there.address(), "1", NAME, List.of(NAME), List.of("editor")));
        OidcIdentityResolver.Claims old = new OidcIdentityResolver.Claims(List.of(Map.of(
                "_claim_names",
                Map.of("groups", "src1"),
                "_claim_sources",
                Map.of("src1", Map.of("endpoint", "https://graph.windows.net/a-tenant/users/1/getMemberObjects")))));
        assertThat(OidcIdentityResolver.GroupOverage.groupsUrl(old, "groups"))
                .isEqualTo("https://graph.microsoft.com/v1.0/me/getMemberObjects");
    }

    /** One address for people of all companies: each of them is a provider of its own, and has to be named here. */
    @Test
    void entra_for_several_companies() throws Exception {
        String ours = "11111111-2222-3333-4444-555555555555";
        String common = there.address() + "/common/v2.0";
        there.description.put("issuer", there.address() + "/{tenantid}/v2.0");
        assertThatThrownBy(() -> signIn(provider(common, "groups", null, Set.of())))
                .hasMessageContaining("users of any organization")
                .hasMessageContaining("http.oidcTenants");
        OidcProvider provider = provider(common, "groups", null, Set.of(ours));
        there.identity.put("iss", there.address() + "/" + ours + "/v2.0");
        assertThat(signIn(provider).issuer()).isEqualTo(there.address() + "/" + ours + "/v2.0");
        for (String other : List.of("/99999999-2222-3333-4444-555555555555/v2.0", "/{tenantid}/v2.0", "")) {
            there.identity.put("iss", there.address() + other);
            assertThatThrownBy(() -> signIn(provider)).hasMessageContaining("failed validation");
        }
    }

    @Test
    void a_provider_that_is_reached_by_another_name_lets_the_same_people_in() throws Exception {
        there.description.put("issuer", "https://login.example/realms/company");
        there.identity.put("iss", "https://login.example/realms/company");
        assertThat(signIn("groups").issuer()).isEqualTo(there.address());
        there.identity.put("iss", there.address());
        assertThatThrownBy(() -> signIn("groups")).hasMessageContaining("failed validation");
        there.description.put("issuer", there.address() + "/");
        there.identity.put("iss", there.address() + "/");
        assertThat(signIn("groups").issuer()).isEqualTo(there.address());
    }

    /** Its addresses by a company's domain, of its first version and of its directories for customers. */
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
    void microsoft_has_several_addresses_for_one_company(String address, String said, boolean right) throws Exception {
        String all = said.replace("1f-a", "{tenantid}");
        assertThat(TrustedIssuers.of(said, address, Set.of()).names()).containsExactly(said);
        if (right) {
            assertThat(TrustedIssuers.of(all, address, Set.of("1f-a")).names()).containsExactly(said);
        } else {
            assertThatThrownBy(() -> TrustedIssuers.of(all, address, Set.of("1f-a")))
                    .hasMessageEndingWith("to " + all);
        }
    }

    /** The token is short, and the rest is told to who asks. */
    @Test
    void okta() throws Exception {
        there.identity.clear();
        there.userInfo = new JsonObject()
                .put("sub", "1")
                .put("preferred_username", "ann@company.example")
                .put("groups", new JsonArray(List.of("Everyone", "dev")));
        assertThat(signIn("groups").name()).isEqualTo("ann@company.example");
        there.userInfo.put("sub", "somebody else");
        assertThatThrownBy(() -> signIn("groups")).hasMessageContaining("did not return the claim");
    }

    /** It has other names for claims, and writes a single group as a text. */
    @Test
    void ad_fs() throws Exception {
        there.identity.clear();
        there.identity.put("upn", "ann@company.example");
        there.identity.put("group", "CORP\\Domain Users");
        assertThat(signIn("group"))
                .isEqualTo(new OidcProvider.AuthenticatedUser(
                        there.address(), "1", NAME, List.of(NAME), List.of("viewer")));
        there.identity.put("group", List.of("CN=Ops, all,OU=Groups,DC=company"));
        assertThat(signIn("group").roles()).containsExactly("admin");
    }

    @Test
    void groups_may_be_objects() throws Exception {
        there.identity.put("groups", List.of(Map.of("id", "7", "name", "dev")));
        assertThat(signIn("groups").roles()).containsExactly("editor");
        there.identity.put("groups", Map.of("dev", Map.of("7", "company.example"), "company/ops", false));
        assertThat(signIn("groups").roles()).containsExactly("editor");
    }

    @Test
    void who_refuses_and_why_is_told() throws Exception {
        OidcProvider provider = provider("groups", null);
        OidcProvider.AuthorizationRedirect begun = provider.begin(NOW_MS);
        String state = there.visit(begun.address()).get("state");
        assertThat(provider.declined(begun.cookie(), state, "invalid_scope", "Invalid scopes: a", NOW_MS))
                .hasMessage(
                        "the identity provider returned an error: invalid_scope: Invalid scopes: a; check http.oidcScopes")
                .returns(OidcSignInException.FailureType.SET_UP_WRONGLY, OidcSignInException::kind);
        assertThat(provider.declined(begun.cookie(), "of-a-stranger", "x", "call this number", NOW_MS))
                .hasMessageNotContaining("number")
                .returns(OidcSignInException.FailureType.BEGIN_AGAIN, OidcSignInException::kind);
        there.description.put("token_endpoint_auth_methods_supported", new JsonArray(List.of("private_key_jwt")));
        assertThatThrownBy(() -> signIn("groups")).hasMessageContaining("supports neither client_secret_basic");
    }

    @Test
    void roles_of_groups_are_read_or_refused_in_words() {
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
