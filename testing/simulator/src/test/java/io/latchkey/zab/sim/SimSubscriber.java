package io.latchkey.zab.sim;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An application with a configuration view, which is checked after each turn of its process. Every connection comes
 * from a new address, sometimes in the other of two zones.
 */
final class SimSubscriber {
    static final String CHECKER = "Releases";

    private record State(long position, Map<String, String> values) {}

    private final ClientProcess process;
    private final String name;
    private final PublishedValues published;
    private final SimRandom random;
    private final Verdict verdict;
    /** What the application has read in its listener, in order. */
    private final List<State> applied = new ArrayList<>();
    /** By address: the index of the applied state with which its connection began. */
    private final Map<String, Integer> appliedAtConnect = new HashMap<>();

    private @Nullable ConfigView view;
    private State seen = new State(0, Map.of());
    private String seenFrom = "";
    private String address = "";
    private int zone;

    SimSubscriber(ClientProcess process, String name) {
        this.process = process;
        this.name = name;
        published = process.sim().published();
        random = process.simRandom();
        verdict = new Verdict(process.sim().clock());
        zone = random.between(1, 2);
        process.setAddresses(this::nextAddress, used -> address = used);
    }

    String name() {
        return name;
    }

    private String nextAddress() {
        zone = random.oneIn(4) ? 3 - zone : zone;
        int number = appliedAtConnect.size();
        String next = "10." + zone + "." + number / 256 + "." + number % 256;
        appliedAtConnect.put(next, Math.max(0, applied.size() - 1));
        return next;
    }

    void start(int sessionTimeoutMs) {
        int listenerMsMax = random.oneIn(2) ? 1 : 400;
        process.connect(process.options(sessionTimeoutMs).owner(name), client -> {
            ConfigView opened = ConfigClient.sharing(client).view(PublishedValues.NAMESPACE);
            view = opened;
            opened.onChange(
                    change -> {},
                    calls -> process.later(random.between(1, listenerMsMax), () -> {
                        applied.add(seen);
                        calls.run();
                    }));
            process.afterEachTurn(() -> check(opened));
        });
    }

    /** A view that is not live must keep the values that it had. */
    private void check(ConfigView opened) {
        State now = new State(Internals.positionOf(opened), opened.snapshot());
        if (now.equals(seen) && (address.equals(seenFrom) || opened.state() != ConfigView.State.LIVE)) {
            return;
        }
        Map<String, String> expected = published.at(now.position(), address);
        verdict.that(
                now.values().equals(expected),
                CHECKER,
                () -> this + " at " + Zxid.toString(now.position()) + " instead of "
                        + PublishedValues.describe(expected));
        verdict.that(
                now.position() >= seen.position(),
                CHECKER,
                () -> this + " went back to " + Zxid.toString(now.position()));
        RareStates states = process.sim().rareStates();
        states.sawIf(seen.position() > 0 && !now.values().equals(seen.values()), RareState.RELEASE_PUSHED);
        states.sawIf(
                !seenFrom.isEmpty()
                        && !seenFrom.equals(address)
                        && !expected.equals(published.at(now.position(), seenFrom)),
                RareState.CANARY_MOVED);
        seen = now;
        seenFrom = address;
    }

    /** Returns whether, since it connected from an address, it has used that address's values of this or a later zxid. */
    boolean hasApplied(long zxid, String from) {
        for (int i = applied.size() - 1; i >= appliedAtConnect.getOrDefault(from, 0); i--) {
            State state = applied.get(i);
            if (state.values().equals(published.at(Math.max(zxid, state.position()), from))) {
                return true;
            }
        }
        return false;
    }

    boolean isConnectedFrom(String from) {
        return address.equals(from);
    }

    boolean isCurrent() {
        return view != null
                && view.state() == ConfigView.State.LIVE
                && view.snapshot().equals(published.at(Long.MAX_VALUE, address));
    }

    @Override
    public String toString() {
        return name + " on " + address
                + (view == null
                        ? " has no view"
                        : " is " + view.state() + " with " + PublishedValues.describe(view.snapshot()));
    }
}
