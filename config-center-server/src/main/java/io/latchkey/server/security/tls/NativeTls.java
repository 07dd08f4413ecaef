package io.latchkey.server.security.tls;

import java.util.Locale;

/** The values of {@code engine.nativeTls}. */
public enum NativeTls {
    /** Uses BoringSSL only where it accepts the same clients as the JDK. */
    AUTO,
    /** Also uses BoringSSL on ports that request certificates, which limits the key types of clients and peers. */
    TRUE,
    FALSE;

    /** @param value a valid value of the setting */
    public static NativeTls parse(String value) {
        return valueOf(value.toUpperCase(Locale.ROOT));
    }
}
