import io.latchkey.spring.*;
import java.util.concurrent.Executors;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

abstract class Context {
    CurrentLock lock;
    LatchkeyLockProvider locks;
    Elections elections;
    Store store;
    Object rows;

    /** Stands for the annotation of spring-tx, which is not on this class path. */
    @interface Transactional {}

    interface Store {
        void save(Object data, FencingToken token);
    }
}
