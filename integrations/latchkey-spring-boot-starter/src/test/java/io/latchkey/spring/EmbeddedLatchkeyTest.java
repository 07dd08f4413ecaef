package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.test.LatchkeyServer;
import io.latchkey.test.spring.EmbeddedLatchkey;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

/** Loads the contexts of annotated classes, as Spring's JUnit extension does. */
class EmbeddedLatchkeyTest {
    private static final List<TestContext> LOADED = new ArrayList<>();

    /** Has no auto-configuration, like a test slice. */
    static class Shop implements DisposableBean {
        @Value("${greeting:none}")
        volatile String greeting;

        boolean lockedDuringShutdown;
        private final LockClient locks;

        Shop(LockClient locks) {
            this.locks = locks;
        }

        @Override
        public void destroy() throws InterruptedException {
            lockedDuringShutdown = locks.lock("shutdown").tryAcquire().isPresent();
        }
    }

    /** Each of these settings would fail the startup. */
    @SpringBootTest(
            classes = Shop.class,
            properties = {
                "spring.main.banner-mode=off",
                "spring.config.import=latchkey:shop",
                "latchkey.enabled=false",
                "latchkey.servers=127.0.0.1:no-port",
                "latchkey.token=${UNDEFINED}",
                "latchkey.user=ann",
                "latchkey.token-file=missing/token",
                "latchkey.cipher.key=${UNDEFINED}",
                "latchkey.cipher.key-file=missing/config.key",
                "latchkey.scope=prod",
                "latchkey.tls.ca=missing/ca.crt",
                "latchkey.snapshot-dir=target/unused-snapshots"
            })
    abstract static class Production {}

    @EmbeddedLatchkey(keys = {"shop/greeting=hello = hi", "shop/application.yaml=pool:\n  max: 3"})
    static class Annotated extends Production {
        class Inner {}

        @EmbeddedLatchkey(keys = "shop/greeting = other")
        class InnerWithOtherKeys {}
    }

    static class Subclass extends Annotated {}

    @Retention(RetentionPolicy.RUNTIME)
    @EmbeddedLatchkey(keys = {"shop/application.yaml=pool:\n  max: 3", "shop/greeting=hello = hi"})
    @interface ShopServer {}

    @ShopServer
    static class MetaAnnotated extends Production {}

    private static ApplicationContext load(Class<?> testClass) {
        TestContext test = new TestContextManager(testClass).getTestContext();
        LOADED.add(test);
        return test.getApplicationContext();
    }

    @AfterAll
    static void closeContexts() {
        LOADED.forEach(test -> test.markApplicationContextDirty(null));
    }

    @Test
    void application_imports_the_initial_keys_and_ignores_the_settings_of_its_cluster() {
        ApplicationContext context = load(Annotated.class);
        assertThat(context.getBean(Shop.class).greeting).isEqualTo("hello = hi");
        assertThat(context.getEnvironment().getProperty("pool.max")).isEqualTo("3");
        assertThat(context.getBean(LatchkeyProperties.class).servers())
                .isEqualTo(context.getBean(LatchkeyServer.class).connectString("application"));
        assertThat(context.getBean(ClientOptions.class).snapshotDir()).isNull();
    }

    @Test
    void a_test_client_in_the_scope_of_the_application_contends_with_it() throws Exception {
        ApplicationContext context = load(Annotated.class);
        try (LockClient other =
                context.getBean(LatchkeyServer.class).lockClient("other", options -> options.scope("prod"))) {
            other.lock("orders/42").acquire();
            assertThat(context.getBean(LockClient.class).lock("orders/42").tryAcquire())
                    .isEmpty();
        }
    }

    @Test
    void classes_with_equal_annotations_share_a_context() {
        // Spring Boot 4.2 shares a context only between classes at the same depth of their hierarchies.
        assertThat(load(MetaAnnotated.class)).isSameAs(load(Annotated.class));
        assertThat(load(Subclass.class)).isSameAs(load(Annotated.Inner.class));
        assertThat(load(Subclass.class).getBean(Shop.class).greeting).isEqualTo("hello = hi");
    }

    @Test
    void other_keys_get_a_separate_server_that_delivers_changes_and_stops_after_the_beans() throws Exception {
        Shop first = load(Annotated.class).getBean(Shop.class);
        ApplicationContext context = load(Annotated.InnerWithOtherKeys.class);
        Shop shop = context.getBean(Shop.class);
        LatchkeyServer server = context.getBean(LatchkeyServer.class);
        assertThat(shop.greeting).isEqualTo("other");

        new Delivery(server, Delivery.publisher(server), "shop").of(Map.of("greeting", "changed"));
        assertThat(shop.greeting).isEqualTo("changed");
        assertThat(first.greeting).isEqualTo("hello = hi");

        LOADED.getLast().markApplicationContextDirty(null);
        assertThat(shop.lockedDuringShutdown).isTrue();
        assertThat(server.running()).isFalse();
    }

    @EmbeddedLatchkey
    static class WithoutKeys extends Production {}

    @Test
    void required_import_starts_empty_and_receives_its_first_key() throws Exception {
        ApplicationContext context = load(WithoutKeys.class);
        LatchkeyServer server = context.getBean(LatchkeyServer.class);
        assertThat(context.getBean(Shop.class).greeting).isEqualTo("none");

        new Delivery(server, Delivery.publisher(server), "shop").of(Map.of("greeting", "first"));

        assertThat(context.getBean(Shop.class).greeting).isEqualTo("first");
    }

    @EmbeddedLatchkey(keys = "greeting=hello")
    static class WithoutNamespace extends Production {}

    @EmbeddedLatchkey
    @ContextConfiguration(classes = Shop.class, initializers = ConfigDataApplicationContextInitializer.class)
    static class EarlyImports {}

    @Test
    void mistakes_fail_the_test_with_their_cause() {
        assertThatThrownBy(() -> load(WithoutNamespace.class))
                .hasMessageContaining("must be NAMESPACE/KEY=VALUE")
                .hasMessageContaining("'greeting=hello'");
        assertThatThrownBy(() -> load(EarlyImports.class)).hasMessageContaining("use @SpringBootTest");
    }
}
