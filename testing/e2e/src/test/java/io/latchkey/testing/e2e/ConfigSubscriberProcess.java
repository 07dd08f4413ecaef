package io.latchkey.testing.e2e;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An application that follows what a {@link Publisher} does, and remembers whatever was not as it must be. */
final class ConfigSubscriberProcess implements AutoCloseable {
    private final ConfigClient client;
    private final ConfigView view;
    private final List<String> mistakes = Collections.synchronizedList(new ArrayList<>());
    /** By key the last number that the listener was told; the listener's alone. */
    private final Map<String, String> told = new HashMap<>();

    private int newest;

    ConfigSubscriberProcess(String servers, String namespace, int number) throws InterruptedException {
        client = ConfigClient.connect(TolerantClients.options(servers)
                .application("follower")
                .owner("follower-" + number)
                .build());
        view = client.view(namespace);
        view.onChange(this::hear);
        view.ready(Waiting.DEADLINE);
        look();
    }

    private void hear(ConfigChange change) {
        int now = Integer.parseInt(String.valueOf(change.after()));
        String before = told.put(change.key(), change.after());
        if (now < newest || (before != null && !before.equals(change.before()))) {
            mistakes.add(change + " came after " + newest + ", and the key had " + before);
        }
        newest = now;
        look();
    }

    private void look() {
        Map<String, String> seen = view.snapshot();
        int last = seen.values().stream().mapToInt(Integer::parseInt).max().orElse(0);
        if (!seen.equals(Publisher.after(last))) {
            mistakes.add(seen + " never was");
        }
    }

    List<String> mistakes() {
        return List.copyOf(mistakes);
    }

    ConfigView view() {
        return view;
    }

    @Override
    public void close() {
        client.close();
    }
}
