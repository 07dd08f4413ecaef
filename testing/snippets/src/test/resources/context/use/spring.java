import io.latchkey.spring.*;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

abstract class Context {
    ThreadPoolExecutor executor;
    Pool pool;

    interface Pool {
        int getMaxSize();
    }
}
