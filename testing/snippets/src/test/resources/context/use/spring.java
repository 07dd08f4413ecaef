import io.latchkey.spring.*;
import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Service;
import org.springframework.validation.annotation.Validated;

abstract class Context {
    ThreadPoolExecutor executor;
    Pool pool;

    interface Pool {
        int getMaxSize();
    }
}
