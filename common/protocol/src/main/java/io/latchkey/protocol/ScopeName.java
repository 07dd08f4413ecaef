package io.latchkey.protocol;

import java.util.regex.Pattern;

/** Validates scopes. A scope is the first segment of the names of a client's locks, elections and other recipes. */
public final class ScopeName {
    /** Excludes {@code /} and {@code *}, so that a permission for one scope never covers another. */
    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private ScopeName() {}

    public static boolean isValid(String scope) {
        return VALID.matcher(scope).matches();
    }

    /**
     * Returns the scope, which is empty for none.
     *
     * @throws IllegalArgumentException if it is neither empty nor valid
     */
    public static String require(String scope) {
        if (!scope.isEmpty() && !isValid(scope)) {
            throw new IllegalArgumentException(
                    "invalid scope '" + scope
                            + "': it must have 1 to 64 ASCII letters, digits, '.', '_' or '-', and start with a letter or digit");
        }
        return scope;
    }
}
