package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.PropertyParser.Shape;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detects a well-formed value that replaces a whole document by mistake, such as the name of a file. */
public final class BareScalarCheck {
    private BareScalarCheck() {}

    /**
     * Returns whether a value is a scalar instead of a document. An empty value is not, and neither is any JSON, in which a
     * file name is a syntax error. Expands no aliases.
     */
    public static boolean isScalar(ValueFormat format, byte[] value) {
        String text =
                (format == ValueFormat.YAML || format == ValueFormat.PROPERTIES) && !PropertyParser.isEncrypted(value)
                        ? SyntaxValidator.text(value)
                        : null;
        if (text == null || text.isBlank()) {
            return false;
        }
        try {
            return format == ValueFormat.YAML
                    ? hasOnlyScalars(text)
                    : ExpansionBudget.temporary(() -> PropertyParser.parse(format, value)).stream()
                            .allMatch(document -> document.shape() == Shape.SCALAR);
        } catch (ExpansionBudget.ExceededException e) {
            return false;
        } catch (MalformedValueException e) {
            return false; // The syntax check reports this.
        }
    }

    private static boolean hasOnlyScalars(String yaml) throws MalformedValueException {
        List<YamlNode> roots = ExpansionBudget.temporary(() -> YamlParser.parse(yaml)).stream()
                .map(YamlNode.Child::node)
                .toList();
        return roots.stream().allMatch(root -> root.shape() == Shape.SCALAR)
                && roots.stream()
                        .anyMatch(
                                root -> root.value() != null || !root.literal().isEmpty());
    }

    /** Returns null unless a scalar replaces properties. The fault quotes nothing, because a writer may lack read permission. */
    public static @Nullable SyntaxFault fault(ValueFormat format, byte @Nullable [] live, byte[] value) {
        if (live == null || !isScalar(format, value) || !hasProperties(format, live)) {
            return null;
        }
        return SyntaxFault.at(
                1,
                1,
                "a bare scalar must not replace a document that has properties"
                        + (format == ValueFormat.PROPERTIES ? "; write NAME=VALUE" : "")
                        + "; to publish a file, send its content (CLI: --file FILE)");
    }

    private static boolean hasProperties(ValueFormat format, byte[] live) {
        if (PropertyParser.isEncrypted(live)) {
            return true;
        }
        try {
            return ExpansionBudget.temporary(() -> PropertyParser.parse(format, live)).stream()
                    .anyMatch(document -> document.shape() != Shape.SCALAR
                            && !document.properties().isEmpty());
        } catch (MalformedValueException e) {
            return SyntaxValidator.fault(format, live) == null; // Well-formed, but too large to list.
        } catch (ExpansionBudget.ExceededException e) {
            return true;
        }
    }
}
