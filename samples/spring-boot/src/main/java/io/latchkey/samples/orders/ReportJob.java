package io.latchkey.samples.orders;

import io.latchkey.spring.CurrentLock;
import io.latchkey.spring.Locked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Runs on one instance in each period. */
@Component
class ReportJob {
    private static final Logger LOG = LoggerFactory.getLogger(ReportJob.class);

    private final OrderService orders;
    private final CurrentLock lock;

    ReportJob(OrderService orders, CurrentLock lock) {
        this.orders = orders;
        this.lock = lock;
    }

    @Scheduled(fixedDelayString = "${report.delay:5s}")
    @Locked("orders/report")
    void report() {
        LOG.info("Reporting on {}, with fencing token {}", orders.describe(), lock.token());
    }
}
