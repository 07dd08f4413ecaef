package io.latchkey.cli.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.support.KeyName;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Nacos and Apollo exports are imported under the keys that their clients request. */
class NacosApolloExportTest {
    private static final KeyName SHOP = KeyName.parsePrefix("shop");

    private final List<String> warnings = new ArrayList<>();

    private static SortedMap<String, byte[]> files(String... pathsAndTexts) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (int i = 0; i < pathsAndTexts.length; i += 2) {
            files.put(pathsAndTexts[i], pathsAndTexts[i + 1].getBytes(UTF_8));
        }
        return files;
    }

    private static Map<String, String> values(ImportBatch incoming) {
        Map<String, String> values = new TreeMap<>();
        incoming.values().forEach((key, value) -> values.put(key, new String(value, UTF_8)));
        return values;
    }

    /** Returns the imported values by namespace. */
    private Map<String, Map<String, String>> apollo(
            SortedMap<String, byte[]> files, @Nullable KeyName to, String path, String environment) {
        assertThat(ApolloExport.isExport(files)).isTrue();
        ApolloNamespaceFilter filter = new ApolloNamespaceFilter(to, path, environment);
        Map<String, Map<String, String>> found = new TreeMap<>();
        filter.toImportBatches(filter.select(ApolloExport.read(files, warnings::add), warnings::add), false)
                .forEach(each -> found.put(each.to().toString(), values(each)));
        return found;
    }

    private static String items(String... keysAndValues) {
        StringBuilder items = new StringBuilder("[{\"key\":\"\",\"value\":\"\",\"comment\":\"# why\"}");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            items.append(",{\"namespaceId\":0,\"key\":\"")
                    .append(keysAndValues[i])
                    .append("\",\"value\":\"")
                    .append(keysAndValues[i + 1])
                    .append("\"}");
        }
        return items.append("]").toString();
    }

    @Test
    void routes_that_sorting_would_reorder_stay_in_one_file() {
        String export = items(
                "zuul.routes.users.path", "/login",
                "zuul.routes.users.url", "u",
                "zuul.routes.legacy.path", "/**",
                "short.users", "/api/users/**",
                "short.api", "/api/**",
                "apart.users", "/users/**",
                "apart.orders", "/orders/**",
                "zuul.retryable", "true");
        assertThat(apollo(files("application.properties", export), SHOP, "", "").get("shop"))
                .containsOnlyKeys("apart.users", "apart.orders", "zuul.retryable", "application.properties")
                .containsEntry("application.properties", """
                        zuul.routes.users.path=/login
                        zuul.routes.users.url=u
                        zuul.routes.legacy.path=/**
                        short.users=/api/users/**
                        short.api=/api/**
                        """);
        ImportBatch batch = ApolloExport.read(files("application.properties", export), warnings::add)
                .getFirst()
                .toImportBatch("shop", false);
        assertThat(ApolloNamespace.overridingKeys(batch, Set.of("short.api", "apart.users")))
                .containsExactly("short.api");
    }

    @Test
    void items_keep_their_order_on_request() {
        ApolloNamespace namespace = ApolloExport.read(
                        files("application.properties", items("sources.primary", "a", "sources.backup", "b")),
                        warnings::add)
                .getFirst();

        assertThat(namespace.toImportBatch("shop", true).values())
                .containsOnlyKeys("application.properties")
                .containsEntry("application.properties", "sources.primary=a\nsources.backup=b\n".getBytes(UTF_8));
    }

    @Test
    void apollo_export_maps_to_the_namespaces_that_its_clients_read() {
        SortedMap<String, byte[]> files = files(
                "ann/shop/app.metadata", "{}",
                "shop+mysql.appnamespace.metadata", "{\"name\":\"mysql\",\"appId\":\"shop\",\"isPublic\":true}",
                "ann/shop/PRO/default.cluster.metadata", "{}",
                "ann/shop/PRO/shop+default+application.properties", items("db.url", "main"),
                "ann/shop/PRO/shop+default+db.properties", items("url", "reports"),
                "ann/shop/PRO/shop+default+mysql.properties", items("host", "a"),
                "ann/shop/PRO/shop+default+limits.yml", items("content", "max: 3\\n"),
                "ann/shop/PRO/shop+east+db.properties", items("url", "east"),
                "ann/shop/DEV/shop+default+application.properties", items("db.url", "dev"),
                "bob/bill/PRO/bill+default+mysql.properties", items("host", "b"));
        assertThat(apollo(files, null, "", "pro"))
                .isEqualTo(Map.of(
                        "shop", Map.of("db.url", "main"),
                        "shop+db", Map.of("url", "reports"),
                        "mysql", Map.of("host", "a"),
                        "shop+limits.yml", Map.of("limits.yml", "max: 3\n"),
                        "shop-east+db", Map.of("url", "east"),
                        "bill+mysql", Map.of("host", "b")));
        assertThat(apollo(files, SHOP, "", "DEV")).isEqualTo(Map.of("shop", Map.of("db.url", "dev")));
        assertThat(apollo(files, SHOP, "", "PRO")).hasSize(5);
        assertThat(apollo(files, KeyName.parsePrefix("new"), "bill", "")).containsOnlyKeys("new+mysql");
        assertThat(apollo(files, KeyName.parsePrefix("bill"), "", ""))
                .as("the application has only one environment")
                .containsOnlyKeys("bill+mysql");
        assertThat(apollo(files, KeyName.parsePrefix("new"), "/shop/PRO/default/db/", ""))
                .containsOnlyKeys("new");
        assertThatThrownBy(() -> apollo(files, null, "", "")).hasMessageContaining("--env DEV");
        assertThatThrownBy(() -> apollo(files, KeyName.parsePrefix("new"), "", "PRO"))
                .hasMessageContaining("bill, shop");
        assertThatThrownBy(() -> apollo(files, SHOP, "shop/UAT", ""))
                .hasMessageContaining("nothing in the export matches");
        assertThatThrownBy(() -> apollo(files, KeyName.parsePrefix("shop/db/"), "shop/PRO/default/db", ""))
                .hasMessageContaining("latchkey import shop+db FILE");
    }

    @Test
    void private_apollo_namespace_named_like_an_application_is_reported() {
        SortedMap<String, byte[]> files = files(
                "ann/shop/PRO/shop+default+db.properties", items("url", "reports"),
                "ann/shop/PRO/shop+default+Bill.properties", items("url", "bill.example"),
                "bob/bill/PRO/bill+default+application.properties", items("timeout", "1"));

        assertThat(apollo(files, SHOP, "", "")).containsOnlyKeys("shop+db", "shop+Bill");
        assertThat(warnings).singleElement().asString().contains("shop/PRO/default/Bill", "'bill'");
    }

    @Test
    void apollo_items_keep_their_names_and_values() throws IOException {
        Map<String, String> odd = Map.of(
                "routes[/api/**]", "orders",
                "quartz.properties", "classpath:quartz.properties",
                "a b=c:#!", " \\ \u914d\t\uD83D\uDE00",
                "line", "one\n",
                "..", "\uFEFFx",
                "..x", "\r");
        Map<String, String> items = new TreeMap<>(odd);
        items.putAll(
                Map.of("greeting", "hello", "text", "a\nb\n", "routes[x]", "1", "empty", "", "spring.profiles", "x"));
        ApolloNamespace.ItemKeys keys = ApolloNamespace.ItemKeys.of(items, false);
        assertThat(keys.values())
                .containsOnlyKeys("greeting", "text", "empty", "a b=c:#!", ApolloNamespace.ItemKeys.FILE);
        assertThat(keys.leftOut()).containsExactly("spring.profiles");
        Properties read = new Properties();
        read.load(new StringReader(
                new String(keys.values().getOrDefault(ApolloNamespace.ItemKeys.FILE, new byte[0]), UTF_8)));
        Map<String, String> expected = new TreeMap<>(odd);
        expected.remove("a b=c:#!");
        expected.put("routes[x]", "1");
        assertThat(read).isEqualTo(expected);
    }

    @Test
    void apollo_items_in_a_document_keep_their_order() {
        String rules = "rules[/public/**]=open\nrules[/**]=user\n";
        for (String file : List.of(rules, items("rules[/public/**]", "open", "rules[/**]", "user"))) {
            assertThat(apollo(files("a/shop/PRO/shop+default+application.properties", file), SHOP, "", ""))
                    .isEqualTo(Map.of("shop", Map.of("application.properties", rules)));
        }
    }

    @Test
    void single_apollo_namespace_file_is_recognized_by_name_and_content() {
        assertThat(apollo(files("application.properties", items("a", "1")), SHOP, "", ""))
                .isEqualTo(Map.of("shop", Map.of("a", "1")));
        assertThat(apollo(files("db.properties", items("a", "1")), SHOP, "", ""))
                .isEqualTo(Map.of("shop+db", Map.of("a", "1")));
        assertThat(apollo(files("rules.yml", "[{\"key\":\"content\",\"value\":\"a: 1\"}]"), SHOP, "", ""))
                .isEqualTo(Map.of("shop+rules.yml", Map.of("rules.yml", "a: 1")));
        assertThat(ApolloExport.isExport(files("tags.json", "[{\"key\":\"a\",\"value\":\"1\"}]")))
                .isFalse();
        assertThat(ApolloExport.isExport(files("a.yaml", "[1]", "b.properties", "[x")))
                .isFalse();
    }

    @Test
    void corrupt_apollo_export_is_rejected() {
        String file = "ann/shop/PRO/shop+default+application.properties";
        String whole = items("db.url", "main");
        for (String corrupt : List.of(whole.replace("}]", "},]"), "// old\n" + whole, "```json\n" + whole + "\n```")) {
            assertThatThrownBy(() -> apollo(files(file, corrupt), null, "", ""))
                    .hasMessageContaining(file)
                    .hasMessageContaining("JSON");
        }
        SortedMap<String, byte[]> gbkEncoded = new TreeMap<>(Map.of(file, "a=\u4f60".getBytes(Charset.forName("GBK"))));
        assertThatThrownBy(() -> apollo(gbkEncoded, null, "", "")).hasMessageContaining("UTF-8");
        gbkEncoded.put(file, items("a", "\u4f60").getBytes(Charset.forName("GBK")));
        assertThatThrownBy(() -> apollo(gbkEncoded, null, "", "")).hasMessageContaining("UTF-8");
    }

    @Test
    void apollo_item_list_may_have_a_byte_order_mark() {
        for (String charset : List.of("UTF-8", "UTF-16LE")) {
            byte[] saved = ("\uFEFF" + items("a", "\u4f60")).getBytes(Charset.forName(charset));
            assertThat(ApolloExport.read(new TreeMap<>(Map.of("application.properties", saved)), _ -> {}))
                    .singleElement()
                    .satisfies(
                            namespace -> assertThat(namespace.items().values()).isEqualTo(Map.of("a", "\u4f60")));
        }
    }

    @Test
    void apollo_1_x_export_with_plain_files_is_imported() {
        assertThat(apollo(
                        files(
                                "ann/shop/PRO/shop+default+application.properties",
                                        "# why\npool.max = 30\nnote = a=b\\n",
                                "ann/shop/PRO/shop+default+limits.json", "[{\"max\": 3}]"),
                        null,
                        "",
                        ""))
                .isEqualTo(Map.of(
                        "shop",
                        Map.of("pool.max", "30", ApolloNamespace.ItemKeys.FILE, "note=a=b\\n\n"),
                        "shop+limits.json",
                        Map.of("limits.json", "[{\"max\": 3}]")));
    }

    @Test
    void nacos_export_imports_all_groups_with_their_formats() {
        SortedMap<String, byte[]> files = files(
                "DEFAULT_GROUP/app.yaml", "a: 1",
                "DEFAULT_GROUP/shop", "a: 2",
                "PAY/limits", "{}",
                "PAY/note", "x",
                "PAY/a.json", "no json");
        assertThat(NacosExport.isExport(files.keySet()))
                .as("the export format before Nacos 2")
                .isTrue();
        assertThat(NacosExport.read(files, SHOP, "").formats()).isEmpty();
        files.putAll(files(".metadata.yml", """
                metadata:
                - {dataId: app.yaml, group: DEFAULT_GROUP, type: yaml}
                - {dataId: shop, group: DEFAULT_GROUP, type: yaml}
                - {dataId: limits, group: PAY, type: json}
                - {dataId: note, group: PAY, type: text}
                - {dataId: a.json, group: PAY, type: text}
                """));
        SortedMap<String, byte[]> zippedAgain = new TreeMap<>();
        files.forEach((path, value) -> zippedAgain.put("nacos_config_export/" + path, value));
        assertThat(NacosExport.withoutFolder(zippedAgain)).isEqualTo(files);
        ImportBatch all = NacosExport.read(files, SHOP, "");
        assertThat(values(all)).containsOnlyKeys("app.yaml", "shop", "PAY/limits", "PAY/note", "PAY/a.json");
        assertThat(all.formats()).isEqualTo(Map.of("shop", "yaml", "PAY/limits", "json", "PAY/a.json", "text"));
        ImportBatch pay = NacosExport.read(files, KeyName.parsePrefix("shop/PAY/"), "PAY");
        assertThat(values(pay)).containsOnlyKeys("limits", "note", "a.json");
        assertThat(pay.formats()).containsKey("PAY/limits");
        assertThatThrownBy(() -> NacosExport.read(files, SHOP, "none")).hasMessageContaining("the export contains");
    }

    @Test
    void nacos_export_round_trips_and_warns_about_unsupported_keys() {
        SortedMap<String, byte[]> keys =
                files("app.yaml", "a: 1", "shop", "a: 2", "PAY/note", "x", "a/b/c", "1", "\u914d", "1", "empty", "");
        SortedMap<String, byte[]> files = NacosExport.write(keys, Map.of("shop", "yaml"), warnings::add);
        assertThat(warnings).hasSize(3).anyMatch(each -> each.contains("a/b/c"));
        ImportBatch back = NacosExport.read(files, SHOP, "");
        assertThat(values(back)).isEqualTo(Map.of("app.yaml", "a: 1", "shop", "a: 2", "PAY/note", "x"));
        assertThat(back.formats()).isEqualTo(Map.of("shop", "yaml"));
    }

    @Test
    void apollo_export_round_trips() {
        SortedMap<String, Map<String, String>> namespaces = new TreeMap<>(Map.of(
                "application", Map.of("a", "1", "b/c", "2\n"),
                "db", Map.of("url", "x"),
                "rules.yaml", ApolloArchive.document("a: 1".getBytes(UTF_8))));
        SortedMap<String, byte[]> files = new ApolloArchive("shop", "PRO", "default", namespaces).files();
        assertThat(files).containsKey("apollo/shop/PRO/shop+default+db.properties");
        assertThat(new String(files.getOrDefault("shop+db.appnamespace.metadata", new byte[0]), UTF_8))
                .as("the Apollo portal requires the comment field")
                .contains("\"comment\":\"\"");
        assertThat(apollo(files, null, "", ""))
                .isEqualTo(Map.of(
                        "shop", Map.of("a", "1", ApolloNamespace.ItemKeys.FILE, "b/c=2\\n\n"),
                        "shop+db", Map.of("url", "x"),
                        "shop+rules.yaml", Map.of("rules.yaml", "a: 1")));
        assertThat(ApolloArchive.ApolloLocation.parse("shop/PRO/east/db").name())
                .isEqualTo("db");
        assertThatThrownBy(() -> ApolloArchive.ApolloLocation.parse("shop")).hasMessageContaining("shop/PRO");
    }

    @Test
    void apollo_cluster_without_a_release_gets_no_copy_of_the_default_cluster() throws Exception {
        HttpServer apollo = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        apollo.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            String cluster = path.contains("/west/") ? "west" : "default";
            String items = "{\"db\":\"main\"}";
            String response = path.startsWith("/configs/")
                    ? "{\"cluster\":\"" + cluster + "\",\"configurations\":" + items + "}"
                    : items;
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(response.getBytes(UTF_8));
            }
        });
        apollo.start();
        try {
            List<ApolloNamespace> exported = Stream.of("default", "east", "west")
                    .map(cluster -> new ApolloNamespace(
                            "shop", "PRO", cluster, "application", "", new ApolloItems(Map.of(), Map.of())))
                    .toList();
            URI service = URI.create("http://127.0.0.1:" + apollo.getAddress().getPort());

            assertThat(new ApolloReleases(service).released(exported, warnings::add))
                    .extracting(each -> each.items().values())
                    .containsExactly(Map.of("db", "main"), Map.of(), Map.of("db", "main"));
        } finally {
            apollo.stop(0);
        }
    }

    @Test
    void unreleased_apollo_edits_are_not_imported() throws Exception {
        Map<String, String> responses = Map.of(
                "/configfiles/json/bill/default/mysql", "{\"host\":\"own\",\"port\":\"1\",\"user\":\"u\"}",
                "/configfiles/json/shop/default/mysql", "{\"host\":\"a\",\"port\":\"1\",\"user\":\"u\"}");
        HttpServer apollo = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        apollo.createContext("/", exchange -> {
            String response = responses.get(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(response == null ? 404 : 200, 0);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(response == null ? new byte[0] : response.getBytes(UTF_8));
            }
        });
        apollo.start();
        try {
            ApolloReleases releases = new ApolloReleases(
                    URI.create("http://127.0.0.1:" + apollo.getAddress().getPort() + "/"));
            Map<String, String> edited = Map.of("host", "edited", "user", "u", "new", "1");
            ApolloNamespace own =
                    new ApolloNamespace("bill", "PRO", "default", "mysql", "shop", new ApolloItems(edited, Map.of()));
            assertThat(releases.released(own, warnings::add).items().values())
                    .isEqualTo(Map.of("host", "own", "user", "u"));
            assertThat(warnings).singleElement().asString().contains("2 unreleased edits");
            ApolloNamespace never = new ApolloNamespace(
                    "bill", "PRO", "default", "new", "", new ApolloItems(Map.of("a", "1"), Map.of()));
            assertThat(releases.released(never, warnings::add).items().values()).isEmpty();

            URI service = URI.create("http://127.0.0.1:" + apollo.getAddress().getPort());
            assertThat(new ApolloReleases(service).released(List.of(never, own), warnings::add))
                    .hasSize(2);
            assertThatThrownBy(() ->
                            new ApolloReleases(service.resolve("/portal")).released(List.of(never, own), warnings::add))
                    .hasMessageContaining("HTTP 404");
        } finally {
            apollo.stop(0);
        }
    }
}
