package io.latchkey.client.internal.session;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.certificates.ReloadingKeyManager;
import io.latchkey.client.internal.net.CallbackThreads;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates TLS contexts that trust only the CA certificates in one file. */
public final class SslContextFactory {
    private SslContextFactory() {}

    /**
     * Creates a context from certificates in any common format.
     *
     * @throws IllegalArgumentException if the file contains no certificate
     */
    public static SSLContext trusting(Path authorities) {
        return context(authorities, null);
    }

    /**
     * Creates a context that also presents a client certificate.
     *
     * @throws IllegalArgumentException if a file is unusable
     */
    public static SSLContext trusting(Path authorities, KeyStoreSource own) {
        return context(authorities, new KeyManager[] {ClientKeyManager.of(own)});
    }

    private static SSLContext context(Path authorities, KeyManager @Nullable [] own) {
        if (Files.notExists(authorities)) {
            throw new IllegalArgumentException("file " + authorities + " does not exist");
        }
        KeyStoreSource file = new KeyStoreSource(authorities);
        try {
            KeyStore store = file.trustStore(file.contents());
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own, trust.getTrustManagers(), null);
            return context;
        } catch (IOException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot use " + authorities + " for TLS: " + e.getMessage(), e);
        }
    }

    /**
     * The client certificate. Applications outlive certificates, so each handshake triggers a reload for the next one.
     * Thread-safe.
     */
    static final class ClientKeyManager extends X509ExtendedKeyManager {
        private static final Logger log = LoggerFactory.getLogger(ClientKeyManager.class);

        private final KeyStoreSource files;
        private final ReloadingKeyManager keys;
        private final Executor readers;

        private ClientKeyManager(KeyStoreSource files, ReloadingKeyManager keys, Executor readers) {
            this.files = files;
            this.keys = keys;
            this.readers = readers;
        }

        /** @throws IllegalArgumentException if a file is unusable */
        static ClientKeyManager of(KeyStoreSource files) {
            return of(files, CallbackThreads.coalescing("latchkey-certificate-"));
        }

        /** @param readers reads the files, off the event loop because that may be slow */
        static ClientKeyManager of(KeyStoreSource files, Executor readers) {
            try {
                return new ClientKeyManager(files, ReloadingKeyManager.of(files), readers);
            } catch (IOException e) {
                throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
            }
        }

        private void reload() {
            try {
                if (keys.refresh()) {
                    log.info("reloaded {}; new connections use the updated certificate", files);
                }
            } catch (IOException e) {
                log.warn("cannot load a changed TLS file; keeping the previous certificate: {}", e.getMessage());
            }
        }

        @Override
        public @Nullable String chooseEngineClientAlias(
                String[] keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
            readers.execute(this::reload);
            return keys.chooseEngineClientAlias(keyType, issuers, engine);
        }

        @Override
        public @Nullable String chooseClientAlias(
                String[] keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
            readers.execute(this::reload);
            return keys.chooseClientAlias(keyType, issuers, socket);
        }

        @Override
        public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
            return keys.getClientAliases(keyType, issuers);
        }

        @Override
        public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
            return null; // This is never a server.
        }

        @Override
        public @Nullable String chooseServerAlias(
                String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
            return null;
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return keys.getCertificateChain(alias);
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return keys.getPrivateKey(alias);
        }
    }
}
