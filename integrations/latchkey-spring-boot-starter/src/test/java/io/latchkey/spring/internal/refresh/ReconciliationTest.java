package io.latchkey.spring.internal.refresh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.latchkey.spring.ConfigurationChanged;
import io.latchkey.spring.Delivery;
import jakarta.annotation.PostConstruct;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests the values that beans receive after a change, and the delivery status that is reported for it. */
class ReconciliationTest extends ApplicationFixture {
    static class Shop {
        @Value("${shop.open:true}")
        volatile boolean open;

        @Value("${shop.batch:1}")
        volatile int batch;

        @Value("${shop.batch:1}")
        volatile String batchText;
    }

    @Test
    void all_changes_wait_while_one_key_is_unusable() throws Exception {
        given("shop.open", "true");
        start(Shop.class, BeanStyles.Settings.class);
        Shop shop = context.getBean(Shop.class);
        assertThat(delivery.of(Map.of("shop.batch", "1O", "user", "ben")))
                .contains(REFUSED, "held back because 'shop.batch'");
        assertThat(put("shop.open", "false")).contains(REFUSED);
        assertThat(shop.open).isTrue();
        assertThat(context.getEnvironment().getProperty("user")).isNull();
        assertThat(put("shop.batch", "10")).contains(APPLIED);
        assertThat(shop.open).isFalse();
        assertThat(context.getEnvironment().getProperty("user")).isEqualTo("ben");

        assertThat(delivery.of(Map.of("a.yaml", "a: [", "user", "cy"))).contains(REFUSED, "held back because 'a.yaml'");
        assertThat(context.getEnvironment().getProperty("user")).isEqualTo("ben");
        assertThat(delete("a.yaml")).contains(APPLIED);
        assertThat(context.getEnvironment().getProperty("user")).isEqualTo("cy");

        BeanStyles.Settings settings = context.getBean(BeanStyles.Settings.class);
        assertThat(put("p.a", "50")).as("fails validation").contains(REFUSED, "exceeds max-size");
        assertThat(put("p.nested.n", "1")).contains(REFUSED);
        assertThat(settings.uses()).containsEntry("p.nested.n", 7).containsEntry("p.a", 1);
        assertThat(put("p.max-size", "60")).contains(APPLIED);
        assertThat(settings.getA()).as("valid now").isEqualTo(50);
    }

    @ConfigurationProperties("upload")
    static class Upload {
        static final List<String> CALLS = new CopyOnWriteArrayList<>();
        static volatile String folder = "default";

        Upload() {
            CALLS.add("constructor");
        }

        public void setFolder(String value) {
            CALLS.add("folder");
            folder = value;
        }

        public void setMegabytes(int value) {
            CALLS.add("megabytes");
        }
    }

    @Test
    void rejected_key_is_not_partially_applied_and_validation_has_no_side_effects() throws Exception {
        given("app.yaml", "{upload: {folder: old, megabytes: 5}, shop.open: true}");
        start(Upload.class, Shop.class);
        Upload.CALLS.clear();
        assertThat(put("app.yaml", "{upload: {folder: new, megabytes: 9MB}, shop.open: false}"))
                .contains(REFUSED)
                .doesNotContain("9MB");
        assertThat(put("shop.batch", "many")).contains(REFUSED);
        assertThat(Upload.CALLS).isEmpty();
        assertThat(context.getBean(Shop.class).open).isTrue();
        assertThat(context.getBean(Shop.class).batchText).isEqualTo("1");
        assertThat(context.getEnvironment().getProperty("upload.folder")).isEqualTo("old");

        delete("shop.batch");
        assertThat(put("app.yaml", "{upload: {folder: new, megabytes: 5}}")).contains(APPLIED);
        assertThat(Upload.CALLS).as("only what differs is written").containsExactly("folder");
        assertThat(put("app.yaml", "{upload: {megabytes: 5}}")).contains(APPLIED);
        assertThat(Upload.folder).isEqualTo("default");
        assertThat(delete("app.yaml")).contains(RESTART, "has no getter");
    }

    @Test
    void deleting_a_key_restores_the_value_from_before_it_was_set(@TempDir Path folder) throws Exception {
        Path logback = Files.writeString(
                folder.resolve("logback.xml"),
                "<configuration><logger name='early' level='ERROR'/><logger name='late' level='WARN'/></configuration>");
        arguments.add("--logging.config=" + logback);
        given("p.c", "1");
        given("p.map.x", "1");
        given("p.list", "1,2");
        given("logging.level.early", "${level:DEBUG}");
        start(BeanStyles.FactoryDefaults.class, BeanStyles.Settings.class);
        Logger early = (Logger) LoggerFactory.getLogger("early");
        Logger late = (Logger) LoggerFactory.getLogger("late");
        assertThat(put("level", "TRACE")).contains(APPLIED);
        assertThat(put("logging.level.late", "DEBUG")).contains(APPLIED);
        assertThat(List.of(early.getLevel(), late.getLevel())).containsExactly(Level.TRACE, Level.DEBUG);
        for (String key : List.of("p.c", "p.map.x", "p.list", "logging.level.early", "logging.level.late")) {
            assertThat(delete(key)).as(key).contains(APPLIED);
        }
        assertThat(context.getBean(BeanStyles.Plain.class).getC()).isEqualTo(3000);
        assertThat(context.getBean(BeanStyles.Settings.class).uses())
                .containsEntry("p.map.x", "0")
                .containsEntry("p.list", List.of(9));
        assertThat(List.of(early.getLevel(), late.getLevel())).containsExactly(Level.ERROR, Level.WARN);
    }

    record Money(String amount) {}

    static class MoneyConverter implements Converter<String, Money> {
        @Override
        public Money convert(String text) {
            return new Money("EUR " + text);
        }
    }

    static class Converters {
        @Bean
        @ConfigurationPropertiesBinding
        static MoneyConverter money() {
            return new MoneyConverter();
        }
    }

    @ConfigurationProperties(value = "range", ignoreUnknownFields = false)
    static class Range {
        volatile int core = 1;
        volatile int max = 2;
        volatile String id;
        volatile Money price;

        public void setCore(int core) {
            if (core > max) {
                throw new IllegalArgumentException("core exceeds max");
            }
            this.core = core;
        }

        public void setMax(int max) {
            this.max = max;
        }

        public void setId(String id) {
            this.id = id;
        }

        public void setPrice(Money price) {
            this.price = price;
        }
    }

    @Test
    void setters_that_validate_each_other_are_updated_atomically() throws Exception {
        given("range.id", "${random.uuid}");
        start(Range.class, Converters.class);
        Range range = context.getBean(Range.class);
        String id = range.id;
        assertThat(delivery.of(Map.of("range.core", "5", "range.max", "6", "range.price", "3")))
                .contains(APPLIED);
        assertThat(range.price).isEqualTo(new Money("EUR 3"));
        assertThat(delivery.of(Map.of("range.core", "9", "range.max", "8"))).contains(REFUSED, "range.core");
        assertThat(List.of(range.core, range.max)).containsExactly(5, 6);
        assertThat(put("range.max", "9")).contains(APPLIED);
        assertThat(put("range.mxa", "1")).contains(REFUSED, "unknown fields");
        assertThat(range.id).as("an unrelated random value").isEqualTo(id);
    }

    /** Spring Boot supports such a converter in 3.5 and later. */
    static class LambdaConverters {
        @Bean
        @ConfigurationPropertiesBinding
        static Converter<String, Money> money() {
            return text -> new Money("USD " + text);
        }
    }

    @Test
    void lambda_converter_applies_to_changes() throws Exception {
        start(Range.class, LambdaConverters.class);
        assertThat(put("range.price", "3")).contains(APPLIED);
        assertThat(context.getBean(Range.class).price).isEqualTo(new Money("USD 3"));
    }

    @ConfigurationProperties("mail")
    static class Mail {
        private volatile int threads = 1;
        private volatile int retries = 1;
        private volatile int timeout = 1;
        private volatile List<String> banned = List.of();
        private volatile Set<String> lookup;

        public int getThreads() {
            return threads;
        }

        public void setThreads(int threads) {
            this.threads = threads;
        }

        public int getRetries() {
            return retries;
        }

        public void setRetries(int retries) {
            this.retries = retries;
        }

        public int getTimeout() {
            return timeout;
        }

        public void setTimeout(int timeout) {
            this.timeout = timeout;
        }

        public void setBanned(List<String> banned) {
            this.banned = banned;
        }

        @PostConstruct
        private void prepare() {
            lookup = new HashSet<>(banned);
        }
    }

    record Sender(Mail mail) implements IntSupplier {
        @Override
        public int getAsInt() {
            return mail.getTimeout();
        }
    }

    static class Pools {
        @Value("${export.threads:1}")
        private int exportThreads;

        @Value("${export.name:none}")
        private volatile String exportName;

        @Value("#{@'reconciliationTest.Mail'.getRetries() * 2}")
        volatile int attempts;

        @Bean
        StringBuilder export() {
            return new StringBuilder(exportThreads);
        }

        @Bean
        StringBuilder mailer(ObjectProvider<Mail> mail) {
            return new StringBuilder(mail.getObject().getThreads());
        }

        @Bean
        StringBuilder indirect(IntSupplier sender) {
            return new StringBuilder(sender.getAsInt());
        }

        @Bean
        StringBuilder search(Environment environment) {
            return new StringBuilder(environment.getProperty("search.threads", "1"));
        }

        @Bean
        ApplicationRunner runner(Environment environment) {
            return arguments -> environment.getProperty("runner.value");
        }

        @Bean
        static BeanFactoryPostProcessor registrar(Environment environment) {
            return beans -> environment.resolvePlaceholders("${stock.url:}");
        }
    }

    @EnableScheduling
    static class Job {
        @Scheduled(cron = "${job.cron:-}")
        void run() {}
    }

    @Test
    void the_status_names_the_bean_that_was_built_from_the_previous_value() throws Exception {
        start(Mail.class, Sender.class, Pools.class, Job.class);
        assertThat(put("export.threads", "8")).contains(UNCONFIRMED, "bean 'export'");
        assertThat(put("mail.threads", "8")).contains(UNCONFIRMED, "bean 'mailer'");
        assertThat(put("mail.timeout", "8")).contains(UNCONFIRMED, "bean 'indirect'");
        assertThat(put("mail.banned", "a,b")).contains(UNCONFIRMED, "Mail' was initialized");
        assertThat(put("runner.value", "8")).contains(UNCONFIRMED, "runner");
        assertThat(put("search.threads", "8")).contains(RESTART, "bean 'search'");
        assertThat(put("stock.url", "new")).contains(RESTART);
        assertThat(put("job.cron", "0 0 3 * * *")).contains(RESTART, "Job'");
        assertThat(put("spring.profiles.active", "prod")).contains(RESTART);

        assertThat(put("export.name", "other")).as("no setup code reads it").contains(APPLIED);
        assertThat(put("export.name", "${stock.url}"))
                .as("only a live reader uses it")
                .contains(APPLIED);
        assertThat(put("mail.retries", "3")).contains(APPLIED);
        assertThat(context.getBean(Pools.class).attempts).isEqualTo(6);
        assertThat(put("mail.threads", "1")).as("the value that was copied").contains(APPLIED);
        assertThat(delete("search.threads")).contains(APPLIED);
    }

    static class Reflective {
        @Bean
        BeanStyles.Nested copy(BeanStyles.Shared shared) {
            BeanStyles.Nested copy = new BeanStyles.Nested();
            BeanUtils.copyProperties(shared, copy);
            return copy;
        }
    }

    @Test
    void key_is_unconfirmed_if_a_bean_may_have_copied_it_by_reflection() throws Exception {
        start(BeanStyles.Shared.class, Reflective.class);
        assertThat(put("p.d", "1")).contains(UNCONFIRMED, "cannot determine whether bean 'copy'");
    }

    static class Resizer {
        volatile boolean confirming = true;

        @EventListener
        void on(ConfigurationChanged change) {
            if (confirming) {
                change.confirm("export.threads");
                change.confirm("search");
            }
        }
    }

    @Test
    void listener_confirmation_applies_only_to_the_confirmed_change() throws Exception {
        start(Mail.class, Sender.class, Pools.class, Resizer.class);
        assertThat(put("export.threads", "8")).contains(APPLIED);
        assertThat(put("search.threads", "8")).contains(APPLIED);
        assertThat(put("mail.threads", "8")).contains(UNCONFIRMED);
        context.getBean(Resizer.class).confirming = false;
        assertThat(delete("export.threads")).as("the listener applied 8").contains(UNCONFIRMED);
    }

    @Test
    void confirmation_of_a_prefix_covers_the_placeholders_under_it() throws Exception {
        given("cores", "8");
        start(Mail.class, Sender.class, Pools.class, Resizer.class);
        assertThat(put("search.threads", "${cores}")).contains(APPLIED);
        context.getBean(Resizer.class).confirming = false;
        assertThat(put("cores", "9")).contains(UNCONFIRMED);
        assertThat(put("cores", "8")).contains(APPLIED);
    }

    static class ConfirmsAll {
        @EventListener
        void on(ConfigurationChanged change) {
            change.names().forEach(change::confirm);
        }
    }

    @Test
    void confirmation_does_not_retain_the_other_properties() throws Exception {
        start(ConfirmsAll.class);
        put("other", "an earlier value");
        put("confirmed", "1");
        WeakReference<String> earlier =
                new WeakReference<>(context.getEnvironment().getProperty("other"));
        put("other", "2");
        put("other", "3");

        System.gc();
        assertThat(earlier.get()).isNull();
    }

    @Lazy
    static class Report {
        final int rows;

        Report(@Value("${report.rows:1}") int rows) {
            this.rows = rows;
        }
    }

    @Lazy
    static class LazyMail extends Mail {}

    @Test
    void lazy_bean_is_validated_before_creation_and_tracked_afterwards() throws Exception {
        start(Report.class, LazyMail.class);
        assertThat(put("report.rows", "many")).contains(REFUSED);
        assertThat(put("report.rows", "2")).contains(APPLIED).doesNotContain("nothing has read");
        assertThat(put("mail.retries", "many")).contains(REFUSED);
        assertThat(put("mail.retries", "2")).contains(APPLIED).doesNotContain("nothing has read");
        assertThat(context.getBean(Report.class).rows).isEqualTo(2);
        assertThat(context.getBean(Mail.class).getRetries()).isEqualTo(2);
        assertThat(delete("report.rows")).contains(RESTART);
        assertThat(delete("mail.retries")).contains(APPLIED);
        assertThat(context.getBean(Mail.class).getRetries()).isEqualTo(1);
    }

    @Test
    void overridden_status_names_the_key_or_file_that_takes_precedence() throws Exception {
        given("/common/application.yaml", "p.nested.n: 1");
        given("application.yaml", "p.a: 1\np.nested.n: 2");
        given("p.a", "2");
        startWith("latchkey:common,latchkey:" + namespace, BeanStyles.Settings.class);
        String own = "latchkey:" + namespace;
        assertThat(put("application.yaml", "p.a: 3\np.nested.n: 2")).contains(OVERRIDDEN, own + "/p.a (p.a)");
        assertThat(new Delivery(server, admin, "common").of(Map.of("application.yaml", "p.nested.n: 9")))
                .contains(OVERRIDDEN, own + "/application.yaml");
        assertThat(put("p/a", "4")).contains(APPLIED);
        assertThat(put("p.a", "5")).contains(OVERRIDDEN, own + "/p/a");
        assertThat(put("p.max-size", "20")).contains(APPLIED);
        assertThat(put("p.maxSize", "30")).contains(OVERRIDDEN, own + "/p.max-size");
        assertThat(put("b.yaml", "p.map.a-b: 1")).contains(APPLIED);
        assertThat(put("b.yaml", "p.map.a-b: 1\np.map.aB: 2")).contains(OVERRIDDEN, "'p.map.a-b' in the same file");
    }

    @Test
    void unread_key_is_applied_with_a_warning() throws Exception {
        start(Shop.class, BeanStyles.Settings.class);
        assertThat(put("shop.bacth", "2")).contains(APPLIED, "nothing has read 'shop.bacth'");
        assertThat(put("p.nested.m", "2")).contains(APPLIED, "nothing has read 'p.nested.m'");
        assertThat(put("a.yaml", "p.map.new: 1\np.mpa.x: 1")).contains("nothing has read 'p.mpa.x' by name;");
        assertThat(put("p.maxSize", "20")).contains(APPLIED, "\"unread\":[]");
        context.getEnvironment().getProperty("shop.bacth");
        assertThat(put("shop.bacth", "3")).contains(APPLIED, "\"unread\":[]");
    }

    @Test
    void every_element_of_a_bound_list_counts_as_read() throws Exception {
        given("a.yaml", "p.list: [1, 2]");
        start(BeanStyles.Records.class);
        assertThat(put("a.yaml", "p.list: [1, 3]")).contains(RESTART, "\"unread\":[]");
        assertThat(put("a.yaml", "p.list: [1, 2]")).contains(APPLIED, "\"unread\":[]");
        assertThat(delete("a.yaml")).contains(RESTART);
        assertThat(put("p.list", "3")).contains(RESTART);
        assertThat(delete("p.list")).as("the record still has the first list").contains(RESTART);
    }

    @Test
    void a_single_file_is_imported_and_watched() throws Exception {
        given("config/application-prod.yaml", "shop.batch: 20");
        given("config/other.yaml", "shop.open: false");
        startWith("latchkey:" + namespace + "/config/application-prod.yaml", Shop.class);
        Shop shop = context.getBean(Shop.class);
        assertThat(shop.batch).isEqualTo(20);
        assertThat(shop.open).isTrue();
        assertThat(put("config/application-prod.yaml", "shop.batch: 30")).contains(APPLIED);
        assertThat(put("config/application-prod.yaml", "shop.batch: many")).contains(REFUSED);
        assertThat(shop.batch).isEqualTo(30);
    }

    @Test
    void a_context_without_spring_application_is_also_updated() throws Exception {
        AnnotationConfigApplicationContext plain = new AnnotationConfigApplicationContext();
        Map<String, Object> settings = Map.of(
                "latchkey.servers", server.connectString(), "spring.config.import", "optional:latchkey:" + namespace);
        plain.getEnvironment().getPropertySources().addFirst(new MapPropertySource("settings", settings));
        ConfigDataEnvironmentPostProcessor.applyTo(plain.getEnvironment());
        plain.register(Shop.class, Base.class);
        plain.refresh();
        context = plain;
        assertThat(put("shop.batch", "2")).contains(APPLIED);
        assertThat(context.getBean(Shop.class).batch).isEqualTo(2);
    }

    @Test
    void an_unusable_value_holds_back_only_its_own_namespace() throws Exception {
        given("/shared/shop.batch", "2");
        startWith("latchkey:shared,optional:latchkey:" + namespace, Shop.class);
        assertThat(new Delivery(server, admin, "shared").of(Map.of("shop.batch", "many")))
                .contains(REFUSED);
        assertThat(put("shop.open", "false")).contains(APPLIED);
        assertThat(context.getBean(Shop.class).batch).isEqualTo(2);
    }

    @Test
    void ciphertext_without_a_key_is_unusable_unless_it_is_passed_through() throws Exception {
        given("password", "old");
        start();
        assertThat(put("password", "{cipher}AAAA")).contains(REFUSED, "no encryption key");
        assertThat(context.getEnvironment().getProperty("password")).isEqualTo("old");
        context.close();
        assertThatThrownBy(this::start).hasMessageContaining("no encryption key");
        given("password", "new");
        given("db.yaml", "secret: '{cipher}BBBB'");
        assertThatThrownBy(this::start).hasMessageContaining("no encryption key");

        arguments.add("--latchkey.cipher.passthrough=true");
        arguments.add("--spring.cloud.decrypt-environment-post-processor.enabled=false");
        start();
        assertThat(put("password", "{cipher}CCCC")).contains(APPLIED);
        assertThat(context.getEnvironment().getProperty("password")).isEqualTo("{cipher}CCCC");
        assertThat(context.getEnvironment().getProperty("secret")).isEqualTo("{cipher}BBBB");
    }

    @Test
    void a_required_import_without_properties_fails() {
        given("empty.yaml", "# nothing yet");
        given("shop", "shop.batch: 20");
        assertThatThrownBy(() -> startWith("latchkey:" + namespace + "/missing.yaml"))
                .isInstanceOf(ConfigDataResourceNotFoundException.class);
        for (String key : List.of("empty.yaml", "shop")) {
            assertThatThrownBy(() -> startWith("latchkey:" + namespace + "/" + key))
                    .hasMessageContaining(key + " defines no properties");
        }
    }

    @Test
    void backslash_before_a_placeholder_can_be_supplied_by_another_property() {
        given("account", "ann");
        given("backslash", "\\");
        given("other", "DOMAIN${backslash}${account}");
        start();
        assertThat(context.getEnvironment().getProperty("other")).isEqualTo("DOMAIN\\ann");
    }
}
