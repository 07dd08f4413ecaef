package io.latchkey.server.discovery;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.discovery.Service;
import io.latchkey.server.api.discovery.ServiceInstance;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One search for the services in a tree. Applications choose their own base paths, so it starts from the ephemeral
 * znodes instead of traversing the tree. Services with only persistent instances are found under the default base paths.
 * Both the work and the size of the result are bounded.
 */
public final class ServiceScan {
    /** The bytes of names and data to examine, which takes about a second. */
    private static final long WORK_MAX = 128 << 20;

    private static final int WORK_PER_ZNODE = 256;

    /** Keeps a response to a few MB. */
    private static final long RESULT_CHARS_MAX = 2 << 20;

    private static final int CHARS_PER_ENTRY = 16;

    private static final Comparator<ServiceInstance> OLDEST_FIRST =
            Comparator.comparingLong(ServiceInstance::sinceMs).thenComparing(ServiceInstance::address);

    private final DataTree tree;
    private final Predicate<String> readable;
    private long work;
    private long resultChars;
    private boolean truncated;

    /**
     * @param services the first services, sorted by name
     * @param total the number of matching services
     * @param complete false if the tree was too large to examine, so that services or instances may be missing
     * @param next the position of the last service, or null if no more follow
     */
    public record Result(
            List<Service> services,
            int total,
            boolean complete,
            @Nullable String next) {}

    /** @param position sorts by name, and identifies the service in a cursor */
    private record Candidate(String name, RegistryLayout layout, String path, String position) {}

    /** @param readable tests whether the caller may read a znode; other registrations are not counted */
    public ServiceScan(DataTree tree, Predicate<String> readable) {
        this.tree = tree;
        this.readable = readable;
    }

    /** Lists the services with a matching name that follow a position, which is empty for the first page. */
    public Result list(Predicate<String> names, String after, int servicesMax, int instancesMax) {
        List<Candidate> candidates = new ArrayList<>();
        for (String path : parents()) {
            for (RegistryLayout layout : RegistryLayout.values()) {
                String name = layout.serviceName(path);
                if (name != null && names.test(name)) {
                    candidates.add(new Candidate(name, layout, path, name + " " + path + " " + layout));
                }
            }
        }
        candidates.sort(Comparator.comparing(Candidate::position));
        List<Service> services = new ArrayList<>();
        int total = 0;
        String last = after;
        boolean more = false;
        for (Candidate candidate : candidates) {
            boolean follows = candidate.position().compareTo(after) > 0;
            boolean listed = follows && services.size() < servicesMax && resultChars < 2 * RESULT_CHARS_MAX;
            Service service = read(candidate, listed ? instancesMax : 0);
            if (service != null) {
                total++;
                more |= follows && !listed;
                if (listed) {
                    services.add(service);
                    last = candidate.position();
                    resultChars += service.name().length() + service.path().length();
                }
            }
        }
        return new Result(List.copyOf(services), total, !truncated, more ? last : null);
    }

    /** Returns the znodes whose children may be registrations. */
    private Set<String> parents() {
        Set<String> parents = new HashSet<>();
        addChildren(parents, "/services", "");
        addChildren(parents, "/dubbo", "/providers");
        for (Session session : tree.sessions()) {
            for (String path : SessionBinding.clientEphemerals(tree, session.id())) {
                if (work >= WORK_MAX / 2) {
                    truncated = true; // Leave the other half of the work for reading the registrations.
                    return parents;
                }
                work += WORK_PER_ZNODE + path.length();
                String parent = ZPath.parent(path);
                // Reads of configuration may have to be audited, and lock queues are never services.
                if (!path.startsWith("/config/")
                        && !parent.equals(ZPath.ROOT)
                        && tree.queue(parent).size() == 0) {
                    parents.add(parent);
                }
            }
        }
        return parents;
    }

    private void addChildren(Set<String> parents, String base, String suffix) {
        ZNode node = tree.node(base);
        for (String name : node == null ? List.<String>of() : node.childNames()) {
            if (!spend(name.length())) {
                return;
            }
            parents.add(ZPath.child(base, name) + suffix);
        }
    }

    private @Nullable Service read(Candidate candidate, int instancesMax) {
        ZNode parent = tree.node(candidate.path());
        if (parent == null) {
            return null;
        }
        PriorityQueue<ServiceInstance> oldest = new PriorityQueue<>(OLDEST_FIRST.reversed());
        int count = 0;
        for (String name : parent.childNames()) {
            ZNode node = parent.child(name);
            if (node == null
                    || !spend(candidate.path().length()
                            + name.length()
                            + Math.min(node.dataLength(), RegistryLayout.JSON_BYTES_MAX))) {
                break;
            }
            ServiceInstance instance = readable.test(ZPath.child(candidate.path(), name))
                    ? candidate.layout().parse(name, node)
                    : null;
            if (instance != null) {
                count++;
                oldest.add(instance);
                resultChars += chars(instance);
                while (!oldest.isEmpty() && (oldest.size() > instancesMax || resultChars > RESULT_CHARS_MAX)) {
                    resultChars -= chars(oldest.remove());
                }
            }
        }
        String name = RegistryLayout.abbreviate(candidate.name());
        return count == 0
                ? null
                : new Service(name, candidate.layout().name(), candidate.path(), count, sorted(oldest));
    }

    private static List<ServiceInstance> sorted(Collection<ServiceInstance> instances) {
        return instances.stream().sorted(OLDEST_FIRST).toList();
    }

    private static long chars(ServiceInstance instance) {
        return WORK_PER_ZNODE
                + instance.address().length()
                + instance.metadata().entrySet().stream()
                        .mapToLong(entry -> CHARS_PER_ENTRY
                                + entry.getKey().length()
                                + entry.getValue().length())
                        .sum();
    }

    /** Accounts for one znode, and returns whether the scan may continue. */
    private boolean spend(long bytes) {
        work += WORK_PER_ZNODE + bytes;
        truncated |= work >= WORK_MAX;
        return work < WORK_MAX;
    }
}
