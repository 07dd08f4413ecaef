package io.latchkey.testing.rehearsal;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes the metrics of one operation to the {@link AlertCheck}, at the moments that the operator marks. */
final class Monitoring {
    private final Scraper scraper;
    private final AlertCheck alerts;
    private final Operation operation;
    private final long start;
    private final Instant origin = Instant.now();
    private @Nullable Scrape steady;
    private boolean lasted;

    Monitoring(Scraper scraper, AlertCheck alerts, Operation operation, long start) {
        this.scraper = scraper;
        this.alerts = alerts;
        this.operation = operation;
        this.start = start;
    }

    /** Marks that whatever the servers count from now until the next mark would continue. */
    void steady() throws IOException, InterruptedException {
        steady = scraper.scrape();
    }

    /** Marks the state that would last without a repair. */
    void beforeRepair() throws IOException, InterruptedException {
        alerts.lasted(operation, replay());
        lasted = true;
    }

    void finished() throws IOException, InterruptedException {
        if (operation.alert == null) {
            alerts.performed(operation, replay());
        } else if (lasted) {
            alerts.repaired(operation, replay());
        } else {
            throw new IllegalStateException("the mishap " + operation + " must call beforeRepair");
        }
    }

    private Replay replay() throws IOException, InterruptedException {
        List<Scrape> scrapes = scraper.since(start);
        Replay replay = new Replay(scrapes, steady == null ? scrapes.getLast() : steady, origin);
        steady = null;
        return replay;
    }
}
