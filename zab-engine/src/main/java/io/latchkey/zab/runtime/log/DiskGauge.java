package io.latchkey.zab.runtime.log;

import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.storage.DiskSpace;
import io.latchkey.zab.storage.Storage;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Monitors free disk space. One thread at a time measures, and any thread may read. */
final class DiskGauge {
    private static final Logger log = LoggerFactory.getLogger(DiskGauge.class);

    private static final long MIB = 1 << 20;

    private final Storage storage;
    private volatile DiskStatus status = DiskStatus.UNKNOWN;

    DiskGauge(Storage storage) {
        this.storage = storage;
    }

    DiskStatus status() {
        return status;
    }

    void measure() throws IOException {
        DiskSpace space = storage.space();
        boolean was = status.low();
        boolean low = space.isLow() || (was && !space.isAmple());
        status = new DiskStatus(space.freeBytes(), space.usage(), low, 0, false);
        if (low && !was) {
            log.warn(
                    "the disk is nearly full ({} MiB free), so this server is read-only unless another voter has"
                            + " space. It recovers when {} MiB are free",
                    space.freeBytes() / MIB,
                    (space.freeBytesMin() + space.freeBytesMin() / 4 + MIB - 1) / MIB);
        } else if (was && !low) {
            log.info("{} MiB of disk space are free; the disk is no longer nearly full", space.freeBytes() / MIB);
        }
    }
}
