package io.latchkey.compat.nacos;

import io.latchkey.server.http.support.ProblemException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The parameters with which Nacos selects another operation or restricts a write. Ignoring one would change or delete the
 * live value for all clients, so every write is checked for all of them, over HTTP and gRPC. Parameters that only
 * describe a value, such as {@code desc} and {@code appName}, are ignored.
 */
final class UnsupportedWriteParameters {
    private static final String GRAY =
            "For a gray release, use 'latchkey gray start', and end it with 'latchkey gray abort'";

    /** @param flag whether the value {@code false} is the same as omitting the parameter */
    private record Parameter(String name, boolean flag, String advice) {}

    private static final List<Parameter> ALL = List.of(
            new Parameter("beta", true, GRAY),
            new Parameter("betaIps", false, GRAY),
            new Parameter("tag", false, GRAY),
            new Parameter("grayName", false, GRAY),
            new Parameter("grayRuleExp", false, GRAY),
            new Parameter("grayMatchRuleExp", false, GRAY),
            new Parameter("grayVersion", false, GRAY),
            new Parameter("delType", false, "Delete each data ID separately"),
            new Parameter("ids", false, "Delete each data ID separately"),
            new Parameter("import", true, "Use 'latchkey import'"),
            new Parameter("clone", true, "Use 'latchkey copy'"),
            new Parameter(
                    "encryptedDataKey",
                    false,
                    "The value could not be decrypted later, so publish it without the Nacos encryption plugin"));

    private UnsupportedWriteParameters() {}

    /**
     * @param parameters returns the value of a parameter, or an empty string if it is absent
     * @throws ProblemException if an unsupported parameter is set
     */
    static void reject(UnaryOperator<String> parameters) {
        for (Parameter parameter : ALL) {
            String value = parameters.apply(parameter.name());
            if (!value.isBlank() && !(parameter.flag() && value.equalsIgnoreCase("false"))) {
                throw unsupported(parameter.name(), parameter.advice());
            }
        }
    }

    /** Like {@link #reject}, for a deletion, which cannot be conditional. */
    static void rejectForDeletion(UnaryOperator<String> parameters) {
        reject(parameters);
        if (!parameters.apply("casMd5").isBlank()) {
            throw unsupported("casMd5", "For a conditional deletion, use the Latchkey HTTP API");
        }
    }

    private static ProblemException unsupported(String name, String advice) {
        return ProblemException.badRequest(
                "the parameter " + name + " is not supported; nothing was changed. " + advice);
    }
}
