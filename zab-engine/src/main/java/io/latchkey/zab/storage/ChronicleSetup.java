package io.latchkey.zab.storage;

import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.threads.DiskSpaceMonitor;
import net.openhft.posix.PosixAPI;

/**
 * Configures Chronicle for this process. Its logs go to slf4j under its own class names, with the banner and
 * performance hints demoted to debug level. Its disk monitor thread is stopped, because preallocated segments already
 * guard against a full disk.
 *
 * <p>Its native library binding is disabled, because linking takes as long as JVM startup and forks a process.
 * Durability is unaffected: Chronicle maps, grows and locks files through the JDK, and {@link SegmentWriter#force} does
 * the fsync. The only native call would be msync with MS_ASYNC on unmapping, which is a no-op on Linux and guarantees
 * nothing elsewhere.
 */
final class ChronicleSetup {
    private ChronicleSetup() {}

    /** Must be called before the first queue is opened. Idempotent. */
    static void apply() {
        PosixAPI.useNoOpPosixApi(); // Must come first, because the class below would link the library.
        Jvm.setPerfExceptionHandler((log, message, thrown) -> log.debug(message, thrown));
        DiskSpaceMonitor.INSTANCE.close();
    }

    /** Triggers Chronicle's once-per-process class loading and linking. */
    static void warmUp() {
        apply();
        SingleChronicleQueueBuilder.addAliases();
    }
}
