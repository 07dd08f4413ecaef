package io.latchkey.bench;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the servers' memory allocation, which is largely independent of other load on the machine. */
@Command(
        name = "allocation",
        description = "Measures heap allocation, garbage collection time and disk traffic per write.")
final class AllocationCommand extends ServersCommand {
    private static final double MICROS_IN_MILLI = 1e3;

    @Option(
            names = "--nodes",
            defaultValue = "3",
            paramLabel = "N",
            description = "Servers of each kind. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--seconds",
            defaultValue = "10",
            paramLabel = "S",
            description = "Measured seconds per workload. The warm-up takes as long, and six times as long before the"
                    + " first workload. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    /** The measurements of one server. */
    private record AllocationSample(String mode, long bytes, long collectingMillis, double diskBytes) {
        static AllocationSample of(ServerProcess server, JvmMemoryProbe memory) throws IOException {
            return new AllocationSample(
                    server.mode(), memory.allocatedBytes(), memory.collectingMillis(), server.writtenBytes());
        }
    }

    @Override
    void checkOptions() {
        super.checkOptions();
        check(nodes == 1 || nodes == 3, "--nodes must be 1 or 3, but is " + nodes);
        check(seconds > 0, "--seconds must be positive, but is " + seconds);
    }

    @Override
    String tableHeader() {
        return "| servers | workload | heap B/write, leader | heap B/write, follower | GC us/write"
                + " | disk B/write, per server |\n| --- | --- | ---: | ---: | ---: | ---: |";
    }

    @Override
    int nodes() {
        return nodes;
    }

    @Override
    void measure(String kind, BenchEnsemble servers, ServerProcessLauncher launcher) throws IOException {
        run(servers, () -> new DataWorkload("writes", 16, 4, 1024, 0), 6 * seconds);
        for (Supplier<Workload> workload : Suite.of("writes")) {
            measure(kind, servers, workload);
        }
    }

    private static void run(BenchEnsemble servers, Supplier<Workload> workload, double seconds) throws IOException {
        try (LoadGenerator load = servers.open(workload.get())) {
            load.run(0, seconds, servers::cpuSeconds);
        }
    }

    private void measure(String kind, BenchEnsemble servers, Supplier<Workload> workload) throws IOException {
        List<JvmMemoryProbe> memories = new ArrayList<>();
        try (LoadGenerator load = servers.open(workload.get())) {
            for (ServerProcess server : servers.processes()) {
                memories.add(JvmMemoryProbe.of(server));
            }
            load.run(0, seconds, servers::cpuSeconds);
            List<AllocationSample> before = count(servers, memories);
            long writes = load.run(0, seconds, servers::cpuSeconds).operations();
            List<AllocationSample> after = count(servers, memories);
            double leader = 0;
            double followers = 0;
            double collecting = 0;
            double disk = 0;
            for (int i = 0; i < nodes; i++) {
                double bytes = after.get(i).bytes() - before.get(i).bytes();
                if (after.get(i).mode().equals("follower")) {
                    followers += bytes / (nodes - 1);
                } else {
                    leader += bytes;
                }
                collecting += after.get(i).collectingMillis() - before.get(i).collectingMillis();
                disk += (after.get(i).diskBytes() - before.get(i).diskBytes()) / nodes;
            }
            System.out.printf(
                    Locale.ROOT,
                    "| %d x %s | %s | %,.0f | %,.0f | %.2f | %,.0f |%n",
                    nodes,
                    kind,
                    workload.get().name(),
                    leader / writes,
                    followers / writes,
                    collecting * MICROS_IN_MILLI / writes,
                    disk / writes);
        } finally {
            for (JvmMemoryProbe memory : memories) {
                memory.close();
            }
        }
    }

    private static List<AllocationSample> count(BenchEnsemble servers, List<JvmMemoryProbe> memories)
            throws IOException {
        List<AllocationSample> counts = new ArrayList<>();
        for (int i = 0; i < memories.size(); i++) {
            counts.add(AllocationSample.of(servers.processes().get(i), memories.get(i)));
        }
        return counts;
    }

    /** Reads the memory counters of a started server's JVM. */
    private static final class JvmMemoryProbe implements AutoCloseable {
        private final JMXConnector connector;
        private final ThreadMXBean threads;

        private JvmMemoryProbe(JMXConnector connector) throws IOException {
            this.connector = connector;
            threads = ManagementFactory.getPlatformMXBean(connector.getMBeanServerConnection(), ThreadMXBean.class);
        }

        @SuppressWarnings("BanJNDI") // Connects only to a local process that this tool started.
        static JvmMemoryProbe of(ServerProcess server) throws IOException {
            try {
                VirtualMachine machine = VirtualMachine.attach(Long.toString(server.pid()));
                try {
                    return new JvmMemoryProbe(
                            JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent())));
                } finally {
                    machine.detach();
                }
            } catch (AttachNotSupportedException e) {
                throw new IOException("process " + server.pid() + " does not report its memory usage", e);
            }
        }

        /** Returns the bytes allocated by all live threads since they started. */
        long allocatedBytes() {
            long sum = 0;
            for (long bytes : threads.getThreadAllocatedBytes(threads.getAllThreadIds())) {
                sum += Math.max(0, bytes);
            }
            return sum;
        }

        /** Returns the time spent in GC, both paused and concurrent. */
        long collectingMillis() throws IOException {
            long sum = 0;
            for (GarbageCollectorMXBean collector : ManagementFactory.getPlatformMXBeans(
                    connector.getMBeanServerConnection(), GarbageCollectorMXBean.class)) {
                sum += collector.getCollectionTime();
            }
            return sum;
        }

        @Override
        public void close() throws IOException {
            connector.close();
        }
    }
}
