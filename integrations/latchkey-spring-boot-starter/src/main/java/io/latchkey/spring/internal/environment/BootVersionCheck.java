package io.latchkey.spring.internal.environment;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;

/** Stops an application on an unsupported Spring Boot version, before the starter fails on a missing class or method. */
final class BootVersionCheck implements ApplicationListener<ApplicationStartingEvent> {
    private static final Pattern BEFORE_3_5 = Pattern.compile("[12]\\.|3\\.[0-4]\\.");

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        check(SpringBootVersion.getVersion());
    }

    /** @param version null if it is unknown */
    static void check(@Nullable String version) {
        if (version != null && BEFORE_3_5.matcher(version).lookingAt()) {
            throw new IllegalStateException(
                    "the Latchkey starter requires Spring Boot 3.5 or later, but the version is " + version
                            + "; upgrade Spring Boot, or replace the starter with io.latchkey:lock-client");
        }
    }
}
