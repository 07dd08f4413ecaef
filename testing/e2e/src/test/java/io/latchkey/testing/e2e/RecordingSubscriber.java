package io.latchkey.testing.e2e;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An instance that subscribes to the changes of a {@link Publisher}, and records every consistency violation. */
final class RecordingSubscriber implements AutoCloseable {
    private final ConfigClient client;
    private final ConfigView view;
    private final List<String> violations = Collections.synchronizedList(new ArrayList<>());
    /** The last value that the listener received for each key; accessed only by the listener. */
    private final Map<String, String> received = new HashMap<>();

    private int newest;

    RecordingSubscriber(String servers, String namespace, int number) throws InterruptedException {
        client = ConfigClient.connect(TolerantClients.options(servers)
                .application("follower")
                .owner("follower-" + number)
                .build());
        view = client.view(namespace);
        view.onChange(this::onChange);
        view.ready(Waiting.DEADLINE);
        checkSnapshot();
    }

    private void onChange(ConfigChange change) {
        int now = Integer.parseInt(String.valueOf(change.after()));
        String before = received.put(change.key(), change.after());
        if (now < newest || (before != null && !before.equals(change.before()))) {
            violations.add(change + " came after " + newest + ", and the key had " + before);
        }
        newest = now;
        checkSnapshot();
    }

    private void checkSnapshot() {
        Map<String, String> seen = view.snapshot();
        int last = seen.values().stream().mapToInt(Integer::parseInt).max().orElse(0);
        if (!seen.equals(Publisher.after(last))) {
            violations.add(seen + " never was");
        }
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    ConfigView view() {
        return view;
    }

    @Override
    public void close() {
        client.close();
    }
}
