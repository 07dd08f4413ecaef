package io.latchkey.server.security.tls;

import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Describes why a TLS connection failed, without revealing the data it carried. */
public final class TlsErrorFormatter {
    private TlsErrorFormatter() {}

    /**
     * Returns a message for the log. Netty's own message echoes non-TLS bytes, which may be a request that contains a
     * password.
     */
    public static String describe(Throwable failure) {
        return isPlaintext(failure) ? "the peer is not using TLS" : TlsHandshakeDiagnostics.describe(failure);
    }

    /** Returns the message with advice appended if the peer does not use TLS or is not trusted. */
    public static String describe(Throwable failure, String ifNoTls, String ifDistrusted) {
        boolean distrusted =
                describe(failure).matches("(?s).*Received fatal alert: (certificate_|bad_cert|unknown_ca).*");
        return describe(failure) + (isPlaintext(failure) ? ifNoTls : distrusted ? ifDistrusted : "");
    }

    /** Returns whether the failure only means that the peer has disconnected. */
    public static boolean isDisconnect(Throwable failure) {
        Throwable cause = failure.getCause();
        // Netty wraps the error of a write to a reset socket, whose class depends on the transport.
        boolean writeFailed =
                failure instanceof SSLException && cause instanceof IOException && !(cause instanceof SSLException);
        return writeFailed || failure instanceof ClosedChannelException || cause instanceof ClosedChannelException;
    }

    private static boolean isPlaintext(@Nullable Throwable failure) {
        return failure != null && (failure instanceof NotSslRecordException || isPlaintext(failure.getCause()));
    }
}
