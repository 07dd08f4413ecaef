package io.latchkey.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.EffectiveYaml;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdapterSettingsTest {
    @TempDir
    Path dir;

    private ServerConfig load(String yaml) throws Exception {
        Path file = Files.writeString(dir.resolve("latchkey.yaml"), yaml);
        return ServerConfig.of(SettingsLoader.load(file, Map.of(), Map.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http: {adapters: [spring-cloud-config, consul]} | \"consul\" is not one of them",
                "http: {adapters: [nacos], port: 65000} | plus 1000, which exceeds 65535",
                "{http: {adapters: [nacos]}, client: {port: 9080}} | http.nacosGrpcPort both use port 9080",
            })
    void invalid_settings_are_rejected_with_a_specific_message(String yaml, String problem) {
        assertThatThrownBy(() -> load(yaml)).isInstanceOf(ConfigException.class).hasMessageContaining(problem);
    }

    @Test
    void only_nacos_opens_an_additional_port() throws Exception {
        assertThat(load("http: {adapters: [apollo]}").http().compat().port()).isNull();
        assertThat(load("http: {adapters: [nacos], port: 8848}").http().compat().port())
                .extracting(CompatConfig.Port::number)
                .isEqualTo(9848);
    }

    @Test
    void printed_configuration_reproduces_the_adapter_settings() throws Exception {
        String printed = EffectiveYaml.print(load("http: {adapters: [apollo]}").settings());

        assertThat(load(printed).settings().get(AdapterSettings.ENABLED)).containsExactly(CompatProtocol.APOLLO);
    }
}
