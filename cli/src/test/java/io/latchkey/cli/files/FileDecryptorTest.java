package io.latchkey.cli.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.Json;
import io.latchkey.client.testing.CipherVectors;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

class FileDecryptorTest {
    private final CipherVectors vectors;
    private final FileDecryptor decryptor;
    private final String secret;

    FileDecryptorTest() throws IOException {
        vectors = new CipherVectors();
        decryptor = FileDecryptor.of(null, Map.of("LATCHKEY_CIPHER_KEY", vectors.keys()));
        secret = vectors.first("value");
    }

    private String decrypt(String key, String text) {
        return new String(decryptor.decrypt(key, text.getBytes(UTF_8)).bytes(), UTF_8);
    }

    @Test
    void decrypts_the_shared_vectors() {
        for (JsonObject vector : vectors.list("values")) {
            String value = vector.getString("value");
            FileContent content = decryptor.decrypt("password", value.getBytes(UTF_8));
            assertThat(content.bytes()).asString(UTF_8).isEqualTo(vector.getString("plaintext"));
            assertThat(content.isSecret()).isEqualTo(value.startsWith("{cipher}"));
        }
        for (JsonObject vector : vectors.list("invalidValues")) {
            assertThatIllegalArgumentException()
                    .as(vector.getString("name"))
                    .isThrownBy(() -> decrypt("password", vector.getString("value")))
                    .withMessageContaining(vector.getString("error"));
        }
    }

    @Test
    void reads_the_shared_key_files(@TempDir Path dir) throws IOException {
        Path file = dir.resolve("key");
        Map<String, String> environment = Map.of("LATCHKEY_CIPHER_KEY_FILE", file.toString());
        for (JsonObject vector : vectors.list("keyFiles")) {
            CipherVectors.writeKeyFile(file, vector);
            FileContent content = FileDecryptor.of(null, environment).decrypt("password", secret.getBytes(UTF_8));
            assertThat(content.bytes()).asString(UTF_8).isEqualTo(vectors.first("plaintext"));
        }
        for (JsonObject vector : vectors.list("invalidKeyFiles")) {
            CipherVectors.writeKeyFile(file, vector);
            assertThatThrownBy(() -> FileDecryptor.of(file, Map.of("LATCHKEY_CIPHER_KEY", vectors.keys())))
                    .isInstanceOf(CliException.class)
                    .hasMessageContaining(vector.getString("error"));
        }
        assertThatThrownBy(() ->
                        FileDecryptor.of(null, Map.of("LATCHKEY_CIPHER_KEY", "a", "LATCHKEY_CIPHER_KEY_FILE", "b")))
                .hasMessageContaining("mutually exclusive");
    }

    @Test
    void decrypted_yaml_json_and_properties_parse_to_the_original_plaintext() throws IOException {
        for (JsonObject vector : vectors.list("values")) {
            String value = vector.getString("value").stripTrailing();
            if (!value.startsWith("{cipher}")) {
                continue;
            }
            Map<String, String> expected = Map.of("a", vector.getString("plaintext"), "z", "1");
            String yaml = decrypt("app.yaml", "a: '" + value + "'\nz: '1'");
            assertThat(new Yaml().<Object>load(yaml)).isEqualTo(expected);
            String json = decrypt("app.json", "{\"a\": \"" + value + "\", \"z\": \"1\"}");
            assertThat(Json.mapper().readValue(json, Object.class)).isEqualTo(expected);
            Properties properties = new Properties();
            properties.load(new StringReader(decrypt("app.properties", "a " + value + "\nz=1")));
            assertThat(properties).isEqualTo(expected);
        }
    }

    @Test
    void decryption_leaves_the_rest_of_the_document_unchanged() {
        String yaml = "# 🔑 {cipher}x\r\na: &b %s # c\r\n'{cipher}x': [%s]\nd: %s\n\n---\ne: x{cipher}x\n";
        String clear = "\"s3cret\"";
        assertThat(decrypt("a/b.YML", yaml.formatted("'" + secret + "'", '"' + secret + '"', "|\n  " + secret)))
                .isEqualTo(yaml.formatted(clear, clear, clear));
        String json = "{\t\"{cipher}x\": [1.0, \"🔑\", \"%s\"]}\n";
        assertThat(decrypt("a.json", json.formatted(secret.replace("/", "\\/"))))
                .isEqualTo(json.formatted("s3cret"));
        String properties = "# a={cipher}x\\\r\nb = \\\r\n  %s\r\nc=ü\\\n {cipher}x\n";
        for (var charset : List.of(UTF_8, UTF_16)) {
            byte[] published = properties.formatted(secret).getBytes(charset);
            FileContent content = decryptor.decrypt("a.properties", published);
            assertThat(content.bytes()).isEqualTo(properties.formatted("s3cret").getBytes(charset));
            assertThat(content.isSecret()).isTrue();
        }
        byte[] latin1 = properties.formatted(secret).getBytes(ISO_8859_1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> decryptor.decrypt("a.properties", latin1))
                .withMessageContaining("UTF-8");
        assertThat(decryptor.decrypt("a.bin", latin1).bytes()).isEqualTo(latin1);
        assertThat(decrypt("a.conf", "a " + secret)).isEqualTo("a " + secret);
    }

    @Test
    void rejects_a_malformed_document_without_quoting_it() {
        for (String key : List.of("a.yaml", "a.json")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> decrypt(key, "tiger: " + secret))
                    .withMessageContaining("the document is not valid")
                    .withMessageNotContaining("tiger")
                    .withNoCause();
        }
    }
}
