package io.latchkey.testing.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.util.Set;
import java.util.TreeSet;

/** Each stored record has one codec. A new codec must be listed here and have a record in GoldenRecordsTest. */
@AnalyzeClasses(
        packages = {"io.latchkey.server", "io.latchkey.compat"},
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureRulesTest.NoPackedTests.class})
class RecordCodecsTest {
    private static final String CODECS = """
            audit.AuditRecord
            config.description.DescriptionStore
            config.draft.Draft config.draft.DraftStore config.draft.DraftVersions
            config.validation.FormatSettings config.JsonHeaderCodec
            config.NamespaceSettings config.Release config.Revision config.write.KeyClaims
            delivery.GrayEvent delivery.GrayReleaseStore
            lock.ForcedRelease
            rollout.RolloutStore
            security.account.PreviousSecretUses security.account.SessionBinding security.account.UsageData
            security.authz.AccessStore security.authz.LinkedIdentities security.authz.OidcAccounts
            security.authz.RecordDiff
            webhook.Webhook webhook.WebhookStatus
            """;

    /** These parse requests, responses, peer messages, files or applications' values, but no stored record. */
    private static final String OTHER_PARSERS = """
            audit.AuditPosition
            compat.apollo.ApolloNameResolver compat.nacos.GrpcPayload
            config.format.JsonFlattener config.format.SchemaValidator config.format.SyntaxValidator
            discovery.RegistryLayout
            http.config.DraftRoutes http.support.JsonBody
            http.support.EndedRolloutReport
            monitoring.ServerStatus
            security.oidc.OidcProvider security.oidc.ProviderResponse
            webhook.ReceiverResponse webhook.WebhookFormat
            """;

    private static final String VERTX = "io\\.vertx\\.core\\.";
    private static final String PARSING = String.join(
            "|",
            VERTX + "json\\.Json(Object|Array)\\.<init>\\((java\\.lang\\.String|" + VERTX + "buffer\\.Buffer)\\)",
            VERTX + "json\\.Json\\.decodeValue\\(.*",
            VERTX + "buffer\\.Buffer\\.toJson.*",
            "com\\.fasterxml\\..*\\.(createParser|readTree|readValue)\\(.*",
            ".*\\.(JsonHeaderCodec\\.header|AccessStore\\.json)\\(.*");

    @ArchTest
    static void only_listed_classes_parse_json(JavaClasses all) {
        Set<String> parsers = new TreeSet<>();
        all.stream()
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(access -> access.getTarget().getFullName().matches(PARSING))
                .forEach(access -> parsers.add(topLevelName(access)));
        assertThat(parsers)
                .containsExactlyInAnyOrder((CODECS + OTHER_PARSERS).strip().split("\\s+", -1));
    }

    private static String topLevelName(JavaCodeUnitAccess<?> access) {
        return access.getOriginOwner().getName().replaceAll("^io\\.latchkey\\.(server\\.)?|\\$.*", "");
    }
}
