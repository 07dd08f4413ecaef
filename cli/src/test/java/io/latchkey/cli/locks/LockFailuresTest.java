package io.latchkey.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.RejectionReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockFailuresTest {
    @ParameterizedTest
    @CsvSource({"PERMISSION_DENIED, your roles", "AUTHENTICATION_REQUIRED, latchkey login", "READ_ONLY, free disk space"
    })
    void the_reason_of_a_rejection_selects_the_advice(RejectionReason reason, String advice) {
        assertThat(LockFailures.notGranted(new LockUnavailableException("lock job", null, reason)))
                .hasMessageContaining(advice);
    }

    @Test
    void only_the_rejection_reason_marks_a_failed_authentication() {
        String text = "lock 'authentication failed': timed out";
        assertThat(LockFailures.unavailable(new LockUnavailableException(text), false)
                        .exitCode())
                .isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(LockFailures.unavailable(
                                new LockUnavailableException(text, null, RejectionReason.AUTHENTICATION_FAILED), false)
                        .exitCode())
                .isEqualTo(ExitCode.FAILED);
    }

    @Test
    void a_lock_that_is_named_like_an_error_code_is_not_reported_as_denied() {
        CliException failure = LockFailures.unavailable(
                new LockUnavailableException("lock NO_AUTH: timed out while disconnected"), false);
        assertThat(failure.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    }
}
