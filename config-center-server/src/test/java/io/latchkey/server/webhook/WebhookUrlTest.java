package io.latchkey.server.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.netty.util.NetUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** URL validation is a pure function: these tests neither resolve a name nor open a connection. */
class WebhookUrlTest {
    @ParameterizedTest
    @CsvSource({
        "https://ci.example, true, ci.example, 443, /",
        "HTTP://ci.example/a%20b?token=x%26y, false, ci.example, 80, /a%20b?token=x%26y",
        "https://ci.example?a=1, true, ci.example, 443, /?a=1",
        "http://10.0.0.7:8080/é, false, 10.0.0.7, 8080, /%C3%A9",
        "http://[::1]:9000/hook, false, ::1, 9000, /hook"
    })
    void a_valid_url_is_split_into_its_parts(String text, boolean tls, String host, int port, String target) {
        WebhookUrl url = WebhookUrl.parse(text);

        assertThat(url.isTls()).isEqualTo(tls);
        assertThat(url.host()).isEqualTo(host);
        assertThat(url.port()).isEqualTo(port);
        assertThat(url.requestTarget("")).isEqualTo(target);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ci.example/sesame",
                "file:///sesame",
                "https:///sesame",
                "https://ci.example:0/sesame",
                "https://ci.example:65536/sesame",
                "https://ann:sesame@ci.example/",
                "https://ci.example/#sesame",
                "https://ci.example/sesame\r\nX: 1",
                "http://169.254.0.1/sesame",
                "http://[::ffff:169.254.0.1]/sesame",
                "http://[fe80::1]/sesame",
                "http://0.0.0.0/sesame",
                "http://224.0.0.1/sesame",
                "http://255.255.255.255/sesame",
                "http://[::1%lo]/sesame",
                "http://2130706433/sesame",
                "http://0x7f000001/sesame",
                "http://0177.0.0.1/sesame",
                "http://a234567890123456789012345678901234567890123456789012345678901234.example/sesame",
                "http://ci.example/sesame\ud800"
            })
    void an_invalid_url_is_rejected_without_quoting_its_credentials(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WebhookUrl.parse(text))
                .withMessageNotContaining("sesame");
    }

    @Test
    void a_url_without_a_scheme_is_rejected_with_the_rule() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WebhookUrl.parse("127.0.0.1:9000/hook"))
                .withMessageContaining("must start with https:// or http://");
    }

    @Test
    void url_above_the_length_limit_is_rejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WebhookUrl.parse("https://ci.example/" + "x".repeat(2_000)))
                .withMessageContaining("2000");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, true", "192.168.1.1, true", "2001:db8::1, true", "169.254.0.1, false", "::, false"})
    void link_local_and_wildcard_addresses_are_not_allowed(String address, boolean allowed) {
        assertThat(WebhookUrl.isAllowed(NetUtil.createInetAddressFromIpAddressString(address)))
                .isEqualTo(allowed);
    }
}
