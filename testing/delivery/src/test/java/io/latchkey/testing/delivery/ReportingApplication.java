package io.latchkey.testing.delivery;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigDefault;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import io.latchkey.client.metrics.ConfigViewMetrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * An application that repeatedly writes to a file the values that its code sees, and the number of unused keys
 * according to its metrics.
 */
public final class ReportingApplication {
    /** The default for each key that does not exist. */
    static final Map<String, String> DEFAULTS =
            Map.of("pool.max", "10", "pool.min", "1", "greeting", "none", "limits.soft", "5");

    /** The reasons why a value is unused, as the metrics name them. */
    static final List<String> UNUSED = List.of("refused", "restart", "overridden");

    private static final int PAUSE_MS = 10;

    private ReportingApplication() {}

    /** A bean that is updated on each change. */
    @ConfigurationProperties("pool")
    public static class Pool {
        private volatile int max = 10;
        private volatile int min = 1;

        public int getMax() {
            return max;
        }

        public void setMax(int max) {
            this.max = max;
        }

        public int getMin() {
            return min;
        }

        public void setMin(int min) {
            this.min = min;
        }
    }

    /** A bean that keeps its initial values. */
    @ConfigurationProperties("limits")
    public record Limits(@DefaultValue("5") int soft) {}

    /** The equivalent record for the plain client, which does update it. */
    record PlainLimits(@ConfigDefault("5") int soft) {}

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableConfigurationProperties({Pool.class, Limits.class})
    static class Shop {
        @Value("${greeting:none}")
        private volatile String greeting = "";

        String greeting() {
            return greeting;
        }
    }

    /**
     * @param args {@code spring} or {@code plain}, the output file, the servers, the instance name, the zone, and then
     * Spring options
     */
    public static void main(String[] args) throws Exception {
        Path file = Path.of(args[1]);
        if (args[0].equals("spring")) {
            spring(file, args);
        } else {
            plain(file, args);
        }
    }

    private static void spring(Path file, String[] args) throws Exception {
        String[] options = new String[args.length];
        System.arraycopy(args, 5, options, 5, args.length - 5);
        options[0] = "--spring.config.import=optional:latchkey:truth";
        options[1] = "--latchkey.servers=" + args[2];
        options[2] = "--latchkey.owner=" + args[3];
        options[3] = "--latchkey.labels.zone=" + args[4];
        options[4] = "--spring.main.banner-mode=off";
        ConfigurableApplicationContext context = SpringApplication.run(Shop.class, options);
        Pool pool = context.getBean(Pool.class);
        Limits limits = context.getBean(Limits.class);
        Shop shop = context.getBean(Shop.class);
        writeStatusForever(
                file,
                context.getBean(MeterRegistry.class),
                Map.of(
                        "pool.max", pool::getMax,
                        "pool.min", pool::getMin,
                        "greeting", shop::greeting,
                        "limits.soft", limits::soft));
    }

    /** The client is deliberately never closed; the process simply exits. */
    @SuppressWarnings("resource")
    private static void plain(Path file, String[] args) throws Exception {
        ConfigView view = ConfigClient.connect(ClientOptions.builder(args[2])
                        .application("plain")
                        .owner(args[3])
                        .label("zone", args[4])
                        .build())
                .view("truth")
                .ready(Duration.ofMinutes(1));
        ConfigValue<Integer> max = view.value("pool.max", Integer.class, 10);
        ConfigValue<Integer> min = view.value("pool.min", Integer.class, 1);
        ConfigValue<PlainLimits> limits = view.bind("limits", PlainLimits.class);
        MeterRegistry metrics = new SimpleMeterRegistry();
        new ConfigViewMetrics(view).bindTo(metrics);
        writeStatusForever(
                file,
                metrics,
                Map.of(
                        "pool.max",
                        max::get,
                        "pool.min",
                        min::get,
                        "greeting",
                        () -> view.getString("greeting", "none"),
                        "limits.soft",
                        () -> limits.get().soft()));
    }

    private static String unused(MeterRegistry metrics) {
        return UNUSED.stream()
                .map(reason -> {
                    Gauge gauge =
                            metrics.find("latchkey.client.config." + reason).gauge();
                    return gauge == null ? "none" : String.valueOf((int) gauge.value());
                })
                .collect(Collectors.joining(","));
    }

    private static void writeStatusForever(Path file, MeterRegistry metrics, Map<String, Supplier<Object>> uses)
            throws IOException, InterruptedException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        for (int beat = 1; ; beat++) {
            Map<String, String> now = new TreeMap<>();
            uses.forEach((key, use) -> now.put(key, String.valueOf(use.get())));
            StringBuilder text = new StringBuilder("beat=" + beat + "\nunused=" + unused(metrics) + "\n");
            now.forEach(
                    (key, value) -> text.append(key).append('=').append(value).append('\n'));
            Files.writeString(next, text);
            Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
            Thread.sleep(PAUSE_MS);
        }
    }
}
