package io.latchkey.cli.migration;

import io.latchkey.compat.common.PropertyDocument;
import java.util.List;

/**
 * A YAML or properties file of a Spring Cloud Config repository.
 *
 * @param path the path in the repository
 * @param text the content to publish
 */
record SpringFile(
        String path,
        SpringSearchPaths.Location location,
        String namespace,
        String text,
        List<PropertyDocument> documents) {
    /** The name of the files, and of the namespace, that all applications receive. */
    static final String SHARED = "application";

    /** Returns whether a name is that of the application, with or without a profile. */
    static boolean belongsTo(String name, String application) {
        return name.equals(application) || name.startsWith(application + "-");
    }

    static String directoryOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    static String baseNameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
    }

    String baseName() {
        return baseNameOf(path);
    }

    String extension() {
        return path.substring(path.lastIndexOf('.'));
    }
}
