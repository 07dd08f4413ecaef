package io.latchkey.spring.internal.environment;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Relations between property names. */
public final class PropertyNames {
    private PropertyNames() {}

    /** Returns the outermost list that contains the property, or the property itself if it is not in a list. */
    public static ConfigurationPropertyName listOf(ConfigurationPropertyName property) {
        for (int i = 0; i < property.getNumberOfElements(); i++) {
            if (property.isNumericIndex(i)) {
                return property.chop(i);
            }
        }
        return property;
    }

    /** Like {@link #listOf(ConfigurationPropertyName)}, for a name in any spelling. */
    public static ConfigurationPropertyName listOf(String spelling) {
        return listOf(ConfigurationPropertyName.adapt(spelling, '.'));
    }

    static boolean isAtOrUnder(ConfigurationPropertyName root, ConfigurationPropertyName property) {
        return property.equals(root) || root.isAncestorOf(property);
    }
}
