import io.latchkey.client.ConfigClient;
import io.latchkey.spring.Locked;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The Spring Boot application of the growth benchmark. Performs its task for each line of its input. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class Application {
    private static final long POLL_NANOS = 100_000;

    /** Does nothing under a lock. */
    public static class Job {
        /** Acquires and releases the namespace's lock. */
        @Locked("#{#p0}/own")
        public void run(String namespace) {}
    }

    @Bean
    Job job() {
        return new Job();
    }

    /** Performs the task {@code args[0]} in the namespace {@code args[1]}. */
    public static void main(String[] args) throws IOException {
        String task = args[0];
        String namespace = args[1];
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (ConfigurableApplicationContext context = start(namespace)) {
            for (String value; (value = in.readLine()) != null; System.out.println("done")) {
                switch (task) {
                    case "load" -> start(namespace).close();
                    case "lock" -> context.getBean(Job.class).run(namespace);
                    default -> change(context, namespace, value);
                }
            }
        }
    }

    private static ConfigurableApplicationContext start(String namespace) {
        SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class)
                .properties("spring.config.import=optional:latchkey:" + namespace, "logging.level.root=warn");
        String ca = System.getenv("LATCHKEY_CA");
        return ca == null ? application.run() : application.run("--latchkey.tls.ca=" + ca);
    }

    private static void change(ConfigurableApplicationContext context, String namespace, String value) {
        String key = "probe";
        context.getBean(ConfigClient.class)
                .publish(namespace + "/" + key, value)
                .toCompletableFuture()
                .join();
        while (!value.equals(context.getEnvironment().getProperty(key))) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
