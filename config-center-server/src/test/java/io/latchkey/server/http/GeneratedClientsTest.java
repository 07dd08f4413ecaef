package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that third-party generators have created from openapi.yaml earlier in the build. */
@Tag("long")
class GeneratedClientsTest {
    private static final Path CLIENTS = Path.of("target", "generated-clients");

    /** Uses the generated Java client. It names its arguments, so that a new optional parameter does not affect it. */
    private static final String PROGRAM = """
            import client.ApiClient;
            import client.ApiException;
            import client.api.ConfigurationApi;
            import client.api.LocksApi;
            import client.model.AcquireLockRequest;
            import client.model.LockHold;
            import client.model.OpenLeaseRequest;
            import client.model.ReleaseLockRequest;

            public class Program implements java.util.function.UnaryOperator<String> {
                @Override
                public String apply(String server) {
                    ApiClient client = new ApiClient();
                    client.updateBaseUri(server);
                    try {
                        return configuration(new ConfigurationApi(client)) + " " + lock(new LocksApi(client));
                    } catch (ApiException e) {
                        throw new IllegalStateException(e.getMessage(), e); // what could not be read, too
                    }
                }

                private static String configuration(ConfigurationApi api) throws ApiException {
                    String key = "a b/c+d";
                    api.putKey(ConfigurationApi.APIPutKeyRequest.newBuilder()
                            .namespace("app").key(key).body("one").ifNoneMatch("*").latchkeyAuthor("ann").build());
                    api.putValue(ConfigurationApi.APIPutValueRequest.newBuilder()
                            .namespace("app").key(key).body("two").ifMatch("\\"1\\"").latchkeyAuthor("ann").build());
                    var byKey = ConfigurationApi.APIGetKeyRequest.newBuilder().namespace("app").key(key).build();
                    var byValue = ConfigurationApi.APIGetValueRequest.newBuilder().namespace("app").key(key).build();
                    return api.getKey(byKey).getValue() + api.getValue(byValue).getVersion();
                }

                private static Boolean lock(LocksApi api) throws ApiException {
                    String lease = api.openLease(LocksApi.APIOpenLeaseRequest.newBuilder()
                            .openLeaseRequest(new OpenLeaseRequest().ttlMs(20_000)).build()).getLease();
                    LockHold hold = api.acquireLock(LocksApi.APIAcquireLockRequest.newBuilder()
                            .lock("orders/42").acquireLockRequest(new AcquireLockRequest().lease(lease)).build());
                    ReleaseLockRequest release = new ReleaseLockRequest().lease(lease).token(hold.getToken());
                    return api.releaseLock(LocksApi.APIReleaseLockRequest.newBuilder()
                            .lock("orders/42").releaseLockRequest(release).build()).getReleased();
                }
            }
            """;

    @TempDir
    Path dir;

    @Test
    void generated_java_client_compiles_and_calls_the_server() throws Exception {
        Files.writeString(dir.resolve("Program.java"), PROGRAM);
        List<Path> sources = new ArrayList<>(List.of(dir.resolve("Program.java")));
        try (Stream<Path> files = Files.walk(CLIENTS.resolve("java/src/main/java"))) {
            files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
        }
        compile(sources);
        try (HttpTestServer server = new HttpTestServer();
                URLClassLoader loader =
                        new URLClassLoader(new URL[] {dir.toUri().toURL()})) {
            @SuppressWarnings("unchecked")
            UnaryOperator<String> program = (UnaryOperator<String>)
                    loader.loadClass("Program").getConstructor().newInstance();
            assertThat(program.apply("http://127.0.0.1:" + server.port())).isEqualTo("two2 true");
        }
    }

    private void compile(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter output = new StringWriter();
        List<String> options =
                List.of("-d", dir.toString(), "-cp", System.getProperty("java.class.path"), "-proc:none", "-nowarn");
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            Boolean compiled = compiler.getTask(
                            output, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
            assertThat(compiled).as(output.toString()).isTrue();
        }
    }

    /** This generator silently omits what it does not support. */
    @Test
    void generated_python_client_has_every_operation_with_its_path_parameters() throws IOException {
        String source;
        try (Stream<Path> files = Files.walk(CLIENTS.resolve("python/swagger_client/api"))) {
            source = files.filter(Files::isRegularFile)
                    .map(GeneratedClientsTest::read)
                    .collect(Collectors.joining());
        }
        JsonObject paths;
        try (HttpTestServer server = new HttpTestServer()) {
            paths = OpenApiDocument.parse(server.get("/openapi.yaml").body()).getJsonObject("paths");
        }
        for (String path : paths.fieldNames()) {
            for (Map.Entry<String, Object> operation : paths.getJsonObject(path)) {
                if (operation.getValue() instanceof JsonObject described) {
                    String function = snake(described.getString("operationId"));
                    assertThat(argumentsOf(function, source))
                            .as("%s(), which is %s %s", function, operation.getKey(), path)
                            .containsAll(names(path));
                }
            }
        }
    }

    private static List<String> argumentsOf(String function, String source) {
        Matcher definition =
                Pattern.compile("def " + function + "\\(self, (.*)\\):").matcher(source);
        assertThat(definition.find()).as("definition of function " + function).isTrue();
        return List.of(definition.group(1).split(", "));
    }

    /** Returns the names of the path parameters. */
    private static List<String> names(String path) {
        return Pattern.compile("\\{(\\w+)}")
                .matcher(path)
                .results()
                .map(name -> snake(name.group(1)))
                .toList();
    }

    private static String snake(String name) {
        return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
