package io.latchkey.client.internal.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ByteSize;
import io.latchkey.client.ConfigDefault;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordBinderTest {
    record Wait(Duration atMost, int tries) {
        Wait() {
            this(Duration.ofSeconds(2), 3);
        }
    }

    record Server(String host, @ConfigDefault("80") int port) {}

    record Pool(
            @ConfigDefault("20") int maxSize,
            Wait waiting,
            List<String> tags,
            Set<DayOfWeek> days,
            List<Server> servers,
            Map<String, Integer> limits,
            Map<String, Server> zones,
            Optional<LocalDate> until,
            @ConfigDefault("64KB") ByteSize buffer,
            @Nullable String note) {}

    record Range(int min, int max) {
        Range {
            if (min > max) {
                throw new IllegalArgumentException("min " + min + " is above max " + max);
            }
        }
    }

    record Unknown(Thread thread) {}

    private static <T> T bind(Class<T> type, Map<String, String> keys) throws ValueConversionException {
        PropertyTree tree = new PropertyTree("pool");
        keys.forEach((key, text) ->
                tree.getOrCreate(PropertyTree.levels(key), "pool." + key).set(text));
        return type.cast(RecordBinder.bind(type, tree, "pool"));
    }

    @Test
    void missing_components_get_their_defaults() throws Exception {
        Pool pool = bind(Pool.class, Map.of());
        assertThat(pool)
                .isEqualTo(new Pool(
                        20,
                        new Wait(),
                        List.of(),
                        Set.of(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        Optional.empty(),
                        new ByteSize(65_536),
                        null));
        assertThat(bind(Pool.class, Map.of("waiting.tries", "7")).waiting())
                .isEqualTo(new Wait(Duration.ofSeconds(2), 7));
    }

    @Test
    void nested_keys_bind_to_records_lists_and_maps() throws Exception {
        Pool pool = bind(
                Pool.class,
                Map.ofEntries(
                        Map.entry("max-size", "30"),
                        Map.entry("tags", "a, b"),
                        Map.entry("days", "monday,FRIDAY"),
                        Map.entry("servers[1].host", "two"),
                        Map.entry("servers[0].host", "one"),
                        Map.entry("servers[0].port", "81"),
                        Map.entry("limits.eu.west", "5"),
                        Map.entry("zones/eu-west/host", "three"),
                        Map.entry("until", "2027-01-31"),
                        Map.entry("buffer", "1 mb"),
                        Map.entry("note", "")));
        assertThat(pool.maxSize()).isEqualTo(30);
        assertThat(pool.tags()).containsExactly("a", "b");
        assertThat(pool.days()).containsExactly(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
        assertThat(pool.servers()).containsExactly(new Server("one", 81), new Server("two", 80));
        assertThat(pool.limits()).isEqualTo(Map.of("eu.west", 5));
        assertThat(pool.zones()).isEqualTo(Map.of("eu-west", new Server("three", 80)));
        assertThat(pool.until()).contains(LocalDate.of(2027, 1, 31));
        assertThat(pool.buffer()).hasToString("1MB");
        assertThat(pool.note()).isEmpty();
    }

    @Test
    void name_matching_ignores_case_dashes_and_underscores() throws Exception {
        for (String name : List.of("max-size", "maxSize", "max_size", "MAX-SIZE")) {
            assertThat(bind(Pool.class, Map.of(name, "30")).maxSize()).isEqualTo(30);
        }
        assertThat(bind(Pool.class, Map.of("max.size", "30")).maxSize()).isEqualTo(20);
        assertThatThrownBy(() -> bind(Pool.class, Map.of("max-size", "30", "maxSize", "40")))
                .isInstanceOf(ValueConversionException.class)
                .hasMessageContaining("conflicts with pool.max");
    }

    @Test
    void binding_errors_include_the_key_but_never_the_value() {
        assertThatThrownBy(() -> bind(Pool.class, Map.of("max-size", "s3cret")))
                .hasMessage("pool.max-size is not a 32-bit integer");
        assertThatThrownBy(() -> bind(Pool.class, Map.of("servers[0].port", "1")))
                .hasMessage("pool.servers[0].host is missing and has no default");
        assertThatThrownBy(() -> bind(Pool.class, Map.of("servers.x.host", "a")))
                .hasMessage("pool.servers.x.host is not a list item; list indexes must be numbers");
        assertThatThrownBy(() -> bind(Range.class, Map.of("min", "51", "max", "40")))
                .hasMessage("pool: min … is above max …");
        assertThatThrownBy(() -> bind(Unknown.class, Map.of("thread", "x")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("java.lang.Thread");
    }

    @Test
    void byte_sizes_round_trip_and_invalid_ones_are_rejected() {
        for (String size : List.of("0B", "512B", "64KB", "10MB", "2GB", "3TB")) {
            assertThat(ByteSize.of(size)).hasToString(size);
        }
        assertThat(ByteSize.of("1500")).hasToString("1500B");
        assertThat(ByteSize.of("2KiB").bytes()).isEqualTo(2048);
        for (String bad : List.of("", "10XB", "-1", "9999999999TB", "1.5GB")) {
            assertThatThrownBy(() -> ByteSize.of(bad)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
