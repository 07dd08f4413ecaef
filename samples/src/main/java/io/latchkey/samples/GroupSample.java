package io.latchkey.samples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.latchkey.client.DGroup;
import io.latchkey.client.GroupListener;
import io.latchkey.client.GroupView;
import io.latchkey.client.LockClient;
import io.latchkey.client.Membership;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Joins a group and prints its membership changes. */
@Command(
        name = "group",
        description = "Join a group and watch its members.",
        footer = {
            "  latchkey-sample group --as worker-1     use --as worker-2 in a second terminal; both print joins"
                    + " and leaves.",
            "  A killed member (kill -9) leaves when its session expires. If the server is down for longer than"
                    + " the",
            "  session timeout, all members rejoin automatically."
        })
final class GroupSample extends SampleCommand {
    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = "samples/workers",
            description = "Group name. Default: ${DEFAULT-VALUE}.")
    private String name = "";

    @Option(
            names = "--as",
            paramLabel = "TEXT",
            defaultValue = "somebody",
            description = "Member data, such as an address. Default: ${DEFAULT-VALUE}.")
    private String card = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "86400",
            converter = SecondsConverter.class,
            description = "Number of seconds to stay in the group. Default: until Ctrl-C.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (LockClient client = LockClient.connect(options())) {
            DGroup workers = client.group(name);
            try (GroupView view = workers.members(new Announcer(), Thread::startVirtualThread);
                    Membership me = workers.join(card.getBytes(UTF_8))) {
                me.onState(state -> System.out.println("membership state: " + state), Thread::startVirtualThread);
                System.out.println("joined as " + me.id());
                TimeUnit.SECONDS.sleep(time.toSeconds());
                System.out.println("leaving; members including this one: "
                        + view.snapshot().size());
            }
            return DONE;
        }
    }

    private record Announcer() implements GroupListener {
        @Override
        public void onAdded(String id, byte[] data) {
            System.out.println("+ " + id + "  " + new String(data, UTF_8));
        }

        @Override
        public void onUpdated(String id, byte[] data) {
            System.out.println("* " + id + "  " + new String(data, UTF_8));
        }

        @Override
        public void onRemoved(String id) {
            System.out.println("- " + id);
        }
    }
}
