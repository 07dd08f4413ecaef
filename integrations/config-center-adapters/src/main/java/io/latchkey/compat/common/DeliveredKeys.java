package io.latchkey.compat.common;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.delivery.HeldKeys;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.tree.DataTree;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A sample of the keys that an Apollo or Spring Cloud Config client has received. It travels in an opaque value that the
 * client echoes, so that any server can withhold a response in which denied or lost keys would look deleted.
 *
 * @param names each as {@code namespace/key}
 */
public record DeliveredKeys(List<String> names) {
    private static final DeliveredKeys NONE = new DeliveredKeys(List.of());
    private static final String MARK = "..";
    private static final int BYTES_MAX = 8 << 10;

    /**
     * Samples the keys that the caller may read. Scans the namespaces, so it must not run on an event loop.
     *
     * @param requested tests a namespace and a key
     */
    public static DeliveredKeys of(
            DataTree tree,
            AuthenticatedCaller caller,
            Collection<String> namespaces,
            BiPredicate<String, String> requested) {
        List<String> names = new ArrayList<>();
        for (String namespace : namespaces) {
            HeldKeys.matching(
                            tree,
                            namespace,
                            key -> requested.test(namespace, key)
                                    && caller.at(tree).canReadKey(namespace, key))
                    .names()
                    .forEach(key -> names.add(namespace + "/" + key));
        }
        return new DeliveredKeys(HeldKeys.of(names).sample().names());
    }

    /** Returns a URL-safe suffix for the echoed value. It is compressed, because clients log that value. */
    public String suffix() {
        byte[] text = String.join("\n", names).getBytes(StandardCharsets.UTF_8);
        try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(text))) {
            return MARK + Base64.getUrlEncoder().withoutPadding().encodeToString(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses an echoed value. One from an earlier release or another kind of server names no keys. */
    public static DeliveredKeys parse(@Nullable String echoed) {
        if (echoed == null || !echoed.contains(MARK)) {
            return NONE;
        }
        String encoded = echoed.substring(echoed.indexOf(MARK) + MARK.length());
        try (InputStream in = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getUrlDecoder().decode(encoded)))) {
            return new DeliveredKeys(new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        } catch (IOException | IllegalArgumentException foreign) {
            return NONE;
        }
    }

    /** @throws ProblemException if a key in one of these namespaces is denied to the caller, or lost */
    public void requireAvailable(DataTree tree, AuthenticatedCaller caller, Collection<String> namespaces) {
        for (String namespace : namespaces) {
            String prefix = namespace + "/";
            List<String> keys = names.stream()
                    .filter(name -> name.startsWith(prefix))
                    .map(name -> name.substring(prefix.length()))
                    .filter(key -> new ConfigKey(namespace, key).validationError() == null)
                    .toList();
            Withheld reason = HeldKeys.of(keys)
                    .check(tree, namespace, key -> caller.at(tree).canReadKey(namespace, key));
            if (reason != null) {
                throw ProblemException.withheld(reason, namespace);
            }
        }
    }
}
