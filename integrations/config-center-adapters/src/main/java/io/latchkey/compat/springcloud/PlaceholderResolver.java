package io.latchkey.compat.springcloud;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.http.support.ProblemException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.PropertyPlaceholderHelper;

/** Resolves {@code ${name:otherwise}} placeholders with Spring's parser, and bounds its time and memory. */
final class PlaceholderResolver {
    private static final PropertyPlaceholderHelper SPRING = new PropertyPlaceholderHelper("${", "}", ":", '\\', true);

    /** Hides an escaped placeholder from the parser, as Spring Cloud Config Server does. */
    private static final String MASKED = "$\0{";

    /** A builder can have twice the capacity that it needs, and becomes a string and then the response. */
    private static final int COPIES = 4;

    private PlaceholderResolver() {}

    /** Leaves unknown placeholders unchanged. An escaped placeholder only loses its backslashes. */
    static String of(String text, Function<String, @Nullable String> properties) {
        PropertyPlaceholderHelper.PlaceholderResolver values = name -> {
            String value = properties.apply(name);
            return value == null ? null : prepare(value);
        };
        try {
            return ExpansionBudget.document(
                            () -> SPRING.replacePlaceholders(prepare(text.replace("\\\\${", MASKED)), values))
                    .replace(MASKED, "${");
        } catch (PlaceholderResolutionException e) {
            throw ProblemException.unreadableFile(
                    "the placeholder '" + e.getPlaceholder() + "' must not refer to itself");
        } catch (StackOverflowError e) {
            throw ProblemException.unreadableFile("the placeholders of the file are nested too deeply");
        }
    }

    /** The parser scans and copies each character once for every placeholder that is open there. */
    private static String prepare(String original) {
        String text = original.replace("\\${", MASKED);
        long bytes = ExpansionBudget.ENTRY_BYTES + COPIES * ExpansionBudget.bytes(text);
        int open = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.startsWith("${", i - 1) || (open > 0 && text.charAt(i) == '{')) {
                open++;
                bytes += ExpansionBudget.ENTRY_BYTES;
            } else if (open > 0 && text.charAt(i) == '}') {
                open--;
            }
            bytes += open;
        }
        ExpansionBudget.charge(bytes);
        return text;
    }
}
