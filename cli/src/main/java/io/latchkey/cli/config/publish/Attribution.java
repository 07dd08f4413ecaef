package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.Signature;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The author of a request and the reason for it.
 *
 * @param override whether the request bypasses review and a required rollout
 */
public record Attribution(String author, String comment, boolean override) {
    /** Returns the attribution of another request by this author, which overrides nothing. */
    Attribution withComment(String other) {
        return new Attribution(author, other, false);
    }

    public Attribution withOverride(boolean other) {
        return new Attribution(author, comment, other);
    }

    public Signature signature() {
        return new Signature(author, comment, override);
    }

    /** Returns new headers for a request without a JSON body, which cannot override. */
    public Map<String, String> headers() {
        Map<String, String> headers = new TreeMap<>();
        headers.put("Latchkey-Author", KeyName.encode(author));
        headers.put("Latchkey-Comment", KeyName.encode(comment));
        headers.values().removeIf(String::isEmpty);
        return headers;
    }

    /** Like {@link #headers()}, with the condition of {@link VersionOption#conditions}. */
    public Map<String, String> headers(@Nullable Long ifVersion) {
        Map<String, String> headers = headers();
        headers.putAll(VersionOption.conditions(ifVersion));
        return headers;
    }
}
