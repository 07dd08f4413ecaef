package io.latchkey.client.internal.binding;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.internal.binding.Placeholders.Resolved;
import io.latchkey.client.internal.binding.Placeholders.Source;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlaceholdersTest {
    private final Map<String, String> keys = new HashMap<>();

    private Resolved fill(String text) {
        keys.put("it", text);
        return new Placeholders(key -> keys.containsKey(key) ? new Source(keys.get(key), key.equals("password")) : null)
                .resolve("it");
    }

    private void assertFault(String text, String fault) {
        Resolved filled = fill(text);
        assertThat(filled.text()).isNull();
        assertThat(filled.fault()).isEqualTo(fault);
    }

    @Test
    void values_of_other_keys_are_filled_in() {
        keys.put("host", "db.example");
        keys.put("url", "jdbc:${host}:${port:5432}");
        assertThat(fill("<${url}> ${host}").text()).isEqualTo("<jdbc:db.example:5432> db.example");
        assertThat(fill("${url}").dependencies()).containsExactlyInAnyOrder("it", "url", "host", "port");
        assertThat(fill("${a:${b:${host}}}").text()).isEqualTo("db.example");
        assertThat(fill("${a:}").text()).isEmpty();
        assertThat(fill("\\${host} and $host").text()).isEqualTo("${host} and $host");
    }

    @Test
    void what_contains_a_secret_is_one() {
        keys.put("password", "x");
        keys.put("url", "user:${password}");
        assertThat(fill("${url}").secret()).isTrue();
        assertThat(fill("${other:}").secret()).isFalse();
    }

    /** Nobody publishes a placeholder in a password: it would stand in a message when it names no key. */
    @Test
    void a_secret_is_not_looked_into() {
        keys.put("password", "x7${tiger42}q${");
        assertThat(fill("user:${password}").text()).isEqualTo("user:x7${tiger42}q${");
        assertThat(new Placeholders(key -> new Source(keys.get(key), true)).resolve("password"))
                .isEqualTo(new Resolved("x7${tiger42}q${", null, true, Set.of("password")));
    }

    /** As Windows writes accounts. */
    @Test
    void a_backslash_may_stand_before_a_placeholder_and_before_what_is_none() {
        keys.put("user", "ann");
        assertThat(fill("DOMAIN\\\\${user}").text()).isEqualTo("DOMAIN\\ann");
        assertThat(fill("DOMAIN\\\\\\${user}").text()).isEqualTo("DOMAIN\\${user}");
        assertThat(fill("\\\\host\\share\\\\${user}\\\\${none:x}").text()).isEqualTo("\\\\host\\share\\ann\\x");
        assertThat(fill("DOMAIN${:\\}${user}").text()).isEqualTo("DOMAIN\\ann");
    }

    @Test
    void errors_say_what_is_wrong() {
        assertFault("${absent}", "has a placeholder for absent, which does not exist");
        assertFault("${open", "has an unclosed ${; to use it literally, write \\${");
        keys.put("binary", null);
        assertFault("${binary}", "has a placeholder for binary, which cannot be read");
        keys.put("a", "${b}");
        keys.put("b", "${c:default}");
        keys.put("c", "${a}");
        assertFault("${a}", "has circular placeholders: a -> b -> c -> a");
        assertFault("${it}", "has circular placeholders: it -> it");
    }

    /** Each level is ten times as long as the one below it. */
    @Test
    void texts_that_grow_without_measure_are_refused() {
        keys.put("0", "0123456789");
        for (int i = 1; i < 50; i++) {
            keys.put(String.valueOf(i), ("${" + (i - 1) + "}").repeat(10));
        }
        assertFault("${49}", "exceeds 1000000 characters after resolving placeholders");
        keys.put("0", "");
        assertThat(fill("${49}").text()).isEmpty();
    }
}
