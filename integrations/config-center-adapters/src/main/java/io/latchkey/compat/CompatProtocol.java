package io.latchkey.compat;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A configuration center whose clients can be served. */
public enum CompatProtocol {
    SPRING_CLOUD_CONFIG("spring-cloud-config"),
    APOLLO("apollo"),
    NACOS("nacos");

    private final String externalName;

    CompatProtocol(String externalName) {
        this.externalName = externalName;
    }

    /** Returns the name used in settings. */
    public String externalName() {
        return externalName;
    }

    /** Returns all names, in the syntax of the setting. */
    public static String allNames() {
        return Stream.of(values()).map(CompatProtocol::externalName).collect(Collectors.joining(", "));
    }
}
