package io.latchkey.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.compat.common.MalformedFileException;
import io.latchkey.compat.common.PropertyFileParser;
import io.latchkey.server.config.format.SyntaxValidator;
import io.latchkey.server.config.format.ValueFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.io.ByteArrayResource;

/** Generated files have the same values, types, order and errors as with Spring Boot's loaders. */
class SpringBootLoadersTest {
    @ParameterizedTest
    @ValueSource(strings = {"app.yml", "app.properties"})
    void files_are_read_as_by_spring_boot(String key) throws IOException {
        compare(key, 1, 1_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"app.yml", "app.properties"})
    @Tag("long")
    void many_files_are_read_as_by_spring_boot(String key) throws IOException {
        compare(key, Long.getLong("test.seed", 2), 100_000);
    }

    private static void compare(String key, long firstSeed, int files) throws IOException {
        Random seeds = new Random(firstSeed);
        ValueFormat format = ValueFormat.ofKey(key);
        List<String> differences = new ArrayList<>();
        int rejected = 0;
        for (int i = 0; i < files && differences.size() < 5; i++) {
            GeneratedFiles generator = new GeneratedFiles(seeds.nextLong());
            String text = format == ValueFormat.YAML ? generator.yaml() : generator.properties();
            byte[] value = text.getBytes(UTF_8);
            Optional<List<List<String>>> expected = springBoot(format, value);
            Optional<List<List<String>>> actual = latchkey(key, value);
            boolean valid = SyntaxValidator.fault(format, value) == null;
            if (!actual.equals(expected) || valid != expected.isPresent()) {
                differences.add(
                        "%n%s%nSpring Boot: %s%nLatchkey:    %s%nvalid: %s".formatted(text, expected, actual, valid));
            }
            rejected += expected.isEmpty() ? 1 : 0;
        }
        assertThat(differences).as("seed %d", firstSeed).isEmpty();
        assertThat(rejected).as("both outcomes are common").isBetween(files / 50, files * 2 / 3);
    }

    /** Returns the properties of each document, or nothing if the file is rejected. */
    private static Optional<List<List<String>>> springBoot(ValueFormat format, byte[] value) throws IOException {
        PropertySourceLoader loader =
                format == ValueFormat.YAML ? new YamlPropertySourceLoader() : new PropertiesPropertySourceLoader();
        try {
            return describe(loader.load("file", new ByteArrayResource(value)).stream()
                    .map(source -> ((Map<?, ?>) source.getSource())
                            .entrySet().stream()
                                    .map(each -> describe(
                                            each.getKey(),
                                            each.getValue() instanceof OriginTrackedValue tracked
                                                    ? tracked.getValue()
                                                    : each.getValue()))));
        } catch (RuntimeException | StackOverflowError e) {
            return Optional.empty();
        }
    }

    private static Optional<List<List<String>>> latchkey(String key, byte[] value) {
        try {
            return describe(PropertyFileParser.read(key, value).stream()
                    .map(document -> document.properties().entrySet().stream()
                            .map(each -> describe(each.getKey(), each.getValue()))));
        } catch (MalformedFileException e) {
            return Optional.empty();
        }
    }

    private static Optional<List<List<String>>> describe(Stream<Stream<String>> documents) {
        return Optional.of(
                documents.map(Stream::toList).filter(each -> !each.isEmpty()).toList());
    }

    private static String describe(Object name, Object value) {
        return name + "=" + value + " (" + value.getClass().getSimpleName() + ")";
    }
}
