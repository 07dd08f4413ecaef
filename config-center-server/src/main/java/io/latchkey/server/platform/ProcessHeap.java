package io.latchkey.server.platform;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The heap of this JVM. One thread at a time. */
final class ProcessHeap implements HeapTrimmer.Heap {
    private static final int GARBAGE_BYTES = 16 << 10;
    private static final String FREE_MIN = "MinHeapFreeRatio";
    private static final String FREE_MAX = "MaxHeapFreeRatio";

    /** G1 starts a concurrent cycle when the heap is about half full, so a trimmed heap would run them continuously. */
    private static final String FREE_PERCENT_UNDER_LOAD = "85";

    private String configuredFreeMin = "";
    private String configuredFreeMax = "";

    /** Volatile, so that the compiler cannot remove the allocations. */
    private volatile byte[] garbage = new byte[0];

    @Override
    public long committedBytes() {
        return Runtime.getRuntime().totalMemory();
    }

    @Override
    public long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    @Override
    public void favorThroughput(boolean favor) {
        HotSpotDiagnosticMXBean jvm = tunableJvm();
        if (jvm == null) {
            return;
        }
        // The minimum must never exceed the maximum, which determines the order.
        if (favor) {
            configuredFreeMin = jvm.getVMOption(FREE_MIN).getValue();
            configuredFreeMax = jvm.getVMOption(FREE_MAX).getValue();
            jvm.setVMOption(FREE_MAX, "100");
            jvm.setVMOption(FREE_MIN, FREE_PERCENT_UNDER_LOAD);
        } else {
            jvm.setVMOption(FREE_MIN, configuredFreeMin);
            jvm.setVMOption(FREE_MAX, configuredFreeMax);
        }
    }

    @Override
    public long minimumBytes() {
        HotSpotDiagnosticMXBean jvm = tunableJvm();
        return jvm == null
                ? Long.MAX_VALUE
                : Long.parseLong(jvm.getVMOption("MinHeapSize").getValue());
    }

    /** Returns null with other options than the shipped ones, where a requested collection could pause the server for seconds. */
    private static @Nullable HotSpotDiagnosticMXBean tunableJvm() {
        try {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return jvm != null && isSet(jvm, "UseG1GC") && isSet(jvm, "ExplicitGCInvokesConcurrent") ? jvm : null;
        } catch (IllegalArgumentException notHotSpot) {
            return null;
        }
    }

    private static boolean isSet(HotSpotDiagnosticMXBean jvm, String option) {
        return Boolean.parseBoolean(jvm.getVMOption(option).getValue());
    }

    @Override
    public long collect() {
        return millisOf(System::gc);
    }

    /**
     * G1 compacts in short pauses only as part of young collections. An idle server runs none, and allocating is the
     * only way to request one.
     */
    @Override
    public long compact() {
        return millisOf(() -> {
            for (long left = 2 * committedBytes(); left > 0; left -= garbage.length) {
                garbage = new byte[GARBAGE_BYTES];
            }
        });
    }

    private static long millisOf(Runnable action) {
        long startNanos = System.nanoTime();
        action.run();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}
