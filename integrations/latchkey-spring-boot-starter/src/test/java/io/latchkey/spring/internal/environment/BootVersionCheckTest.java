package io.latchkey.spring.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;

class BootVersionCheckTest {
    @ParameterizedTest
    @ValueSource(strings = {"2.7.18", "3.0.0-M1", "3.4.13"})
    void older_version_is_rejected_with_the_required_one(String version) {
        assertThatThrownBy(() -> BootVersionCheck.check(version))
                .hasMessageContaining("requires Spring Boot 3.5 or later")
                .hasMessageContaining(version);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"3.5.0", "3.10.1", "4.0.0-RC1", "12.1.0"})
    void later_or_unknown_version_is_accepted(String version) {
        assertThatCode(() -> BootVersionCheck.check(version)).doesNotThrowAnyException();
    }

    @Test
    void every_application_runs_the_check() {
        assertThat(new SpringApplication().getListeners()).hasAtLeastOneElementOfType(BootVersionCheck.class);
    }
}
