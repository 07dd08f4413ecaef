package io.latchkey.certificates;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** A key manager that serves the most recently loaded certificate from its files to each handshake. Thread-safe. */
public final class ReloadingKeyManager extends X509ExtendedKeyManager {
    private final KeyStoreSource files;
    private volatile LoadedKeys loaded;

    /**
     * The files' content at one point in time.
     *
     * @param aliasPrefix an alias prefix. A handshake requests an alias first, and then a certificate and key that must match
     * @param before the previous state, for handshakes in progress, or null
     */
    private record LoadedKeys(
            String aliasPrefix,
            X509ExtendedKeyManager keys,
            Map<Path, String> contents,
            List<X509Certificate> chain,
            @Nullable LoadedKeys before) {
        LoadedKeys after(LoadedKeys other) {
            String next = other.aliasPrefix.equals("a.") ? "b." : "a.";
            return new LoadedKeys(
                    next,
                    keys,
                    contents,
                    chain,
                    new LoadedKeys(other.aliasPrefix, other.keys, Map.of(), other.chain, null));
        }

        @Nullable
        String withPrefix(@Nullable String alias) {
            return alias == null ? null : aliasPrefix + alias;
        }

        /** Returns why a certificate of the chain is not valid now, or null if all are. */
        @Nullable
        String invalidReason() {
            for (X509Certificate certificate : chain) {
                String subject = "the certificate of "
                        + certificate.getSubjectX500Principal().getName();
                try {
                    certificate.checkValidity();
                } catch (CertificateExpiredException e) {
                    return subject + " expired at " + certificate.getNotAfter().toInstant();
                } catch (CertificateNotYetValidException e) {
                    return subject + " is not valid before "
                            + certificate.getNotBefore().toInstant();
                }
            }
            return null;
        }

        /** Returns the state that issued the alias. */
        LoadedKeys of(String alias) {
            return before != null && alias.startsWith(before.aliasPrefix) ? before : this;
        }

        String withoutPrefix(String alias) {
            return alias.substring(aliasPrefix.length());
        }
    }

    private ReloadingKeyManager(KeyStoreSource files, LoadedKeys loaded) {
        this.files = files;
        this.loaded = loaded;
    }

    /** @throws IOException if the files do not contain a certificate and its key */
    public static ReloadingKeyManager of(KeyStoreSource files) throws IOException {
        return new ReloadingKeyManager(files, load(files, files.contents()));
    }

    /**
     * Reloads the files if they have changed.
     *
     * @return whether the certificate changed
     * @throws IOException if the new files are unusable, or would replace a valid certificate with one that is expired or not yet valid. The previous certificate then stays in use
     */
    public boolean refresh() throws IOException {
        Map<Path, String> contents = files.contents();
        if (contents.equals(loaded.contents())) {
            return false;
        }
        LoadedKeys next = load(files, contents);
        String invalid = next.invalidReason();
        if (invalid != null && loaded.invalidReason() == null) {
            throw new IOException(files + ": " + invalid);
        }
        loaded = next.after(loaded);
        return true;
    }

    /** Returns a key manager for the current keys, which later reloads do not affect. */
    public X509ExtendedKeyManager current() {
        return loaded.keys();
    }

    /** Returns the current certificate chain. */
    public List<X509Certificate> chain() {
        return loaded.chain();
    }

    /** Returns the expiry of the first certificate in the chain. */
    public Instant expires() {
        return loaded.chain().stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static LoadedKeys load(KeyStoreSource files, Map<Path, String> contents) throws IOException {
        try {
            KeyStore store = files.identity(contents);
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, files.secret());
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias)) {
                    checkKeyMatches(files, store, alias);
                    for (KeyManager manager : factory.getKeyManagers()) {
                        if (manager instanceof X509ExtendedKeyManager keys) {
                            return new LoadedKeys("a.", keys, contents, chain(store, alias), null);
                        }
                    }
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(files + ": " + e.getMessage(), e);
        }
        throw new IOException(files + " contains no certificate with a private key");
    }

    /** Verifies that the key matches the certificate, since every handshake would fail otherwise. */
    private static void checkKeyMatches(KeyStoreSource files, KeyStore store, String alias)
            throws GeneralSecurityException, IOException {
        PrivateKey key = (PrivateKey) store.getKey(alias, files.secret());
        X509Certificate certificate = (X509Certificate) store.getCertificate(alias);
        if (!KeyPairs.matches(key, certificate.getPublicKey())) {
            throw new IOException(files + ": the private key does not match the first certificate");
        }
    }

    private static List<X509Certificate> chain(KeyStore store, String alias) throws GeneralSecurityException {
        return Stream.of(store.getCertificateChain(alias))
                .map(X509Certificate.class::cast)
                .toList();
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        LoadedKeys now = loaded;
        String[] found = now.keys().getClientAliases(keyType, issuers);
        return found == null
                ? null
                : Stream.of(found).map(alias -> now.aliasPrefix() + alias).toArray(String[]::new);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        LoadedKeys now = loaded;
        return now.withPrefix(now.keys().chooseClientAlias(keyType, issuers, socket));
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        LoadedKeys now = loaded;
        String[] found = now.keys().getServerAliases(keyType, issuers);
        return found == null
                ? null
                : Stream.of(found).map(alias -> now.aliasPrefix() + alias).toArray(String[]::new);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        LoadedKeys now = loaded;
        return now.withPrefix(now.keys().chooseServerAlias(keyType, issuers, socket));
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        LoadedKeys now = loaded;
        return now.withPrefix(now.keys().chooseEngineServerAlias(keyType, issuers, engine));
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        LoadedKeys now = loaded;
        return now.withPrefix(now.keys().chooseEngineClientAlias(keyType, issuers, engine));
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        LoadedKeys then = loaded.of(alias);
        return then.keys().getCertificateChain(then.withoutPrefix(alias));
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        LoadedKeys then = loaded.of(alias);
        return then.keys().getPrivateKey(then.withoutPrefix(alias));
    }
}
