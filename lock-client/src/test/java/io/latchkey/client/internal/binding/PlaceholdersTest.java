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

    private Resolved resolve(String text) {
        keys.put("it", text);
        return new Placeholders(key -> keys.containsKey(key) ? new Source(keys.get(key), key.equals("password")) : null)
                .resolve("it");
    }

    private void assertError(String text, String fault) {
        Resolved resolved = resolve(text);
        assertThat(resolved.text()).isNull();
        assertThat(resolved.fault()).isEqualTo(fault);
    }

    @Test
    void placeholders_resolve_to_other_keys_or_defaults() {
        keys.put("host", "db.example");
        keys.put("url", "jdbc:${host}:${port:5432}");
        assertThat(resolve("<${url}> ${host}").text()).isEqualTo("<jdbc:db.example:5432> db.example");
        assertThat(resolve("${url}").dependencies()).containsExactlyInAnyOrder("it", "url", "host", "port");
        assertThat(resolve("${a:${b:${host}}}").text()).isEqualTo("db.example");
        assertThat(resolve("${a:}").text()).isEmpty();
        assertThat(resolve("\\${host} and $host").text()).isEqualTo("${host} and $host");
    }

    @Test
    void value_that_references_a_secret_is_marked_secret() {
        keys.put("password", "x");
        keys.put("url", "user:${password}");
        assertThat(resolve("${url}").secret()).isTrue();
        assertThat(resolve("${other:}").secret()).isFalse();
    }

    /** A password never contains an intended placeholder, and an unresolved one would leak into an error message. */
    @Test
    void placeholders_inside_a_secret_are_not_resolved() {
        keys.put("password", "x7${tiger42}q${");
        assertThat(resolve("user:${password}").text()).isEqualTo("user:x7${tiger42}q${");
        assertThat(new Placeholders(key -> new Source(keys.get(key), true)).resolve("password"))
                .isEqualTo(new Resolved("x7${tiger42}q${", null, true, Set.of("password")));
    }

    /** As in Windows account names. */
    @Test
    void backslashes_are_escapes_only_directly_before_a_placeholder() {
        keys.put("user", "ann");
        assertThat(resolve("DOMAIN\\\\${user}").text()).isEqualTo("DOMAIN\\ann");
        assertThat(resolve("DOMAIN\\\\\\${user}").text()).isEqualTo("DOMAIN\\${user}");
        assertThat(resolve("\\\\host\\share\\\\${user}\\\\${none:x}").text()).isEqualTo("\\\\host\\share\\ann\\x");
        assertThat(resolve("DOMAIN${:\\}${user}").text()).isEqualTo("DOMAIN\\ann");
    }

    @Test
    void missing_unclosed_unreadable_and_circular_placeholders_are_reported() {
        assertError("${absent}", "has a placeholder for absent, which does not exist");
        assertError("${open", "has an unclosed ${; to use it literally, write \\${");
        keys.put("binary", null);
        assertError("${binary}", "has a placeholder for binary, which cannot be read");
        keys.put("a", "${b}");
        keys.put("b", "${c:default}");
        keys.put("c", "${a}");
        assertError("${a}", "has circular placeholders: a -> b -> c -> a");
        assertError("${it}", "has circular placeholders: it -> it");
    }

    /** Each level is ten times as long as the previous one. */
    @Test
    void exponential_placeholder_expansion_is_rejected() {
        keys.put("0", "0123456789");
        for (int i = 1; i < 50; i++) {
            keys.put(String.valueOf(i), ("${" + (i - 1) + "}").repeat(10));
        }
        assertError("${49}", "exceeds 1000000 characters after resolving placeholders");
        keys.put("0", "");
        assertThat(resolve("${49}").text()).isEmpty();
    }
}
