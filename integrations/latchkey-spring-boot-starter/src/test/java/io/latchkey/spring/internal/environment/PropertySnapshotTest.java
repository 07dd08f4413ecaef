package io.latchkey.spring.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigCipher;
import io.latchkey.spring.internal.document.KeyContent;
import io.latchkey.spring.internal.document.NamespaceContent;
import io.latchkey.spring.internal.document.NamespaceReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

class PropertySnapshotTest {
    private static final List<String> NAMES =
            List.of("a.max-size", "a.maxSize", "a.hosts", "a.hosts[0]", "a.hosts[1].port", "b", "b.c");

    private final NamespaceReader reader = new NamespaceReader("latchkey:n", Set.of(), ConfigCipher.NO_KEY);
    private final Random random = new Random(1);
    private final Namespace namespace = () -> {
        throw new AssertionError("a snapshot only compares namespaces");
    };

    private String value() {
        return List.of("1", "2", "${b}").get(random.nextInt(3));
    }

    private Map<String, KeyContent> randomChange() {
        String key = NAMES.get(random.nextInt(NAMES.size())).replace('.', random.nextBoolean() ? '.' : '/');
        String text = value();
        if (random.nextBoolean()) {
            key = random.nextInt(3) + ".properties";
            text = NAMES.stream()
                    .filter(_ -> random.nextBoolean())
                    .map(name -> name + "=" + value())
                    .collect(Collectors.joining("\n"));
        }
        Map<String, KeyContent> change = new HashMap<>();
        change.put(key, random.nextInt(3) == 0 ? null : reader.read(key, text));
        return change;
    }

    @Test
    void a_snapshot_that_is_derived_from_its_predecessor_equals_one_that_is_built_from_nothing() {
        NamespaceContent content = reader.empty();
        PropertySnapshot derived = PropertySnapshot.EMPTY;
        for (int step = 0; step < 500; step++) {
            content = content.with(randomChange());
            List<NamespaceSource> sources = content.documents().stream()
                    .map(document -> new NamespaceSource(namespace, document.name(), document))
                    .toList();
            sources = step % 50 == 0 ? sources : sources.reversed();
            derived = derived.next(sources);
            PropertySnapshot fresh = PropertySnapshot.EMPTY.next(sources);

            assertThat(derived.changedWholes(fresh)).isEmpty();
            assertThat(derived.byProperty().differences(fresh.byProperty())).isEmpty();
            assertThat(derived.bySpelling().differences(fresh.bySpelling())).isEmpty();
            assertThat(derived.byKey().differences(fresh.byKey())).isEmpty();
            assertThat(Set.copyOf(derived.referrers()).equals(Set.copyOf(fresh.referrers())))
                    .isTrue();
            for (String name : List.of("", "a", "a.hosts", "a.hosts[1]", "b", "b.c")) {
                ConfigurationPropertyName root = ConfigurationPropertyName.of(name);
                assertThat(derived.definesAtOrUnder(root)).isEqualTo(fresh.definesAtOrUnder(root));
            }
        }
    }
}
