package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client's jar in a modular application. */
@Tag("e2e")
class ModulePathIT {
    @TempDir
    Path dir;

    private static String jars(String artifacts) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> new File(jar).getName().matches("(" + artifacts + ")-\\d.*(?<!-tests)\\.jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    @Test
    void application_requires_only_the_client() throws Exception {
        Path descriptor =
                Files.writeString(dir.resolve("module-info.java"), "module shop { requires io.latchkey.client; }");
        Path main = Files.writeString(dir.resolve("Main.java"), """
                package shop;

                import io.latchkey.client.*;

                public class Main {
                    public static void main(String[] args) throws Exception {
                        try (var client = LockClient.connect(args[0]); var lease = client.lock("job").acquire()) {
                            var config = ConfigClient.sharing(client);
                            config.publish("shop/app.yaml", "max: 7", lease.guard()).toCompletableFuture().get();
                            var view = config.view("shop").ready(java.time.Duration.ofMinutes(5));
                            System.out.println("max is " + view.value("app.yaml").at("max", int.class, 0).get());
                        }
                    }
                }
                """);
        String modules = jars("lock-client|protocol|certificates|slf4j-api");
        String classes = dir.resolve("classes").toString();
        String[] compile = {"-proc:none", "-p", modules, "-d", classes, descriptor.toString(), main.toString()};
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, compile))
                .isZero();
        try (Cluster cluster = Cluster.started(dir, 1)) {
            List<String> command = List.of(
                    Program.java(),
                    "--module-path=" + modules + File.pathSeparator + classes,
                    "--class-path=" + jars("snakeyaml"),
                    "--module=shop/shop.Main",
                    cluster.server(1));
            try (Program application = Program.start(dir.resolve("output"), command, Map.of())) {
                application.awaitOutput("max is 7");
            }
        }
    }
}
