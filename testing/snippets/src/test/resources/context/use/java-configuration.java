import jakarta.inject.*;
import org.eclipse.microprofile.config.inject.ConfigProperty;

abstract class Context {
    ConfigClient config;
    ConfigView orders;
    ThreadPoolExecutor executor;
}
