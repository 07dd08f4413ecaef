package io.latchkey.spring.internal.aot;

import io.latchkey.spring.LatchkeyProperties;
import io.latchkey.spring.internal.beans.LiveRecordRegistrar;
import io.latchkey.spring.internal.locked.KotlinJobs;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.util.ClassUtils;

/** Registers the reflection that the starter needs in a native image, independently of the application's beans. */
public final class LatchkeyRuntimeHints implements RuntimeHintsRegistrar {
    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
        BindableRuntimeHintsRegistrar.forTypes(LatchkeyProperties.class).registerHints(hints, loader);
        LiveRecordRegistrar.registerHints(hints.reflection());
        String distributedLock = "org.springframework.integration.support.locks.DistributedLock";
        if (ClassUtils.isPresent(distributedLock, loader)) {
            hints.reflection().registerType(TypeReference.of(distributedLock), MemberCategory.INVOKE_PUBLIC_METHODS);
            hints.proxies().registerJdkProxy(TypeReference.of(distributedLock));
        }
        if (ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt", loader)) {
            KotlinJobs.registerHints(hints);
        }
        // Elections list the listeners of an event.
        MemberCategory methods = MemberCategory.INVOKE_DECLARED_METHODS;
        hints.reflection().registerType(AbstractApplicationEventMulticaster.class, methods);
        for (String type : List.of(
                "org.springframework.boot.autoconfigure.jdbc.DataSourceProperties",
                "org.springframework.boot.jdbc.autoconfigure.DataSourceProperties",
                "com.zaxxer.hikari.HikariConfigMXBean",
                "org.springframework.cloud.gateway.event.RefreshRoutesResultEvent")) {
            hints.reflection().registerTypeIfPresent(loader, type, MemberCategory.INVOKE_PUBLIC_METHODS);
        }
    }
}
