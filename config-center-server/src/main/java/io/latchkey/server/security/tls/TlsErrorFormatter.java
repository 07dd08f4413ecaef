package io.latchkey.server.security.tls;

import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.netty.handler.ssl.NotSslRecordException;
import org.jspecify.annotations.Nullable;

/** Tells why a connection by TLS has failed, and never what came over it. */
public final class TlsErrorFormatter {
    private TlsErrorFormatter() {}

    /** For a log. Netty repeats bytes that are no TLS, and these may be a request with a password. */
    public static String text(Throwable failure) {
        return isNoTls(failure) ? "the peer is not using TLS" : TlsHandshakeDiagnostics.why(failure);
    }

    /** The same with what to do about it, where one of these two is the reason, and no other. */
    public static String text(Throwable failure, String ifNoTls, String ifDistrusted) {
        boolean distrusted = text(failure).matches("(?s).*Received fatal alert: (certificate_|bad_cert|unknown_ca).*");
        return text(failure) + (isNoTls(failure) ? ifNoTls : distrusted ? ifDistrusted : "");
    }

    private static boolean isNoTls(@Nullable Throwable failure) {
        return failure != null && (failure instanceof NotSslRecordException || isNoTls(failure.getCause()));
    }
}
