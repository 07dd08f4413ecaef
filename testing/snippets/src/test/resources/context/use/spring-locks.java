import io.latchkey.spring.*;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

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
