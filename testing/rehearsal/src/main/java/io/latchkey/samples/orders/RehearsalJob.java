package io.latchkey.samples.orders;

import io.latchkey.spring.Locked;
import io.latchkey.testing.rehearsal.application.Workload;
import java.time.Clock;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The scheduled job of the lock guide, on instances whose clocks differ. */
@Component
class RehearsalJob {
    /** The second thread keeps the sample's own job, which waits for its lock, from delaying this one. */
    @Bean
    static ThreadPoolTaskSchedulerCustomizer lagClock(@Value("${rehearsal.clock-lag}") Duration lag) {
        return scheduler -> {
            scheduler.setClock(Clock.offset(Clock.systemUTC(), lag.negated()));
            scheduler.setPoolSize(2);
        };
    }

    @Scheduled(cron = "*/" + Workload.TICK_SECONDS + " * * * * *")
    @Locked(value = Workload.JOB, waitAtMost = "0s", ifHeld = Locked.IfHeld.SKIP, minHold = "3s")
    void run() {
        Workload.runJob();
    }
}
