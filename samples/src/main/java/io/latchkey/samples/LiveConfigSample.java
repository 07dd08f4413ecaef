package io.latchkey.samples;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.ConfigView;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Watches a namespace and prints each change. */
@Command(
        name = "config",
        description = "Watch a configuration namespace and print each change.",
        footer = {
            "  latchkey-sample config     then change a key in the admin UI, or in another terminal with",
            "  latchkey put samples/greetings.per.minute 12"
        })
final class LiveConfigSample extends SampleCommand {
    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            defaultValue = "samples",
            description = "Namespace, optionally followed by a key prefix. Default: ${DEFAULT-VALUE}.")
    private String prefix = "";

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "86400",
            converter = SecondsConverter.class,
            description = "Number of seconds to watch. Default: until Ctrl-C.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException {
        try (ConfigClient client = ConfigClient.connect(options());
                ConfigView view = client.view(prefix).ready(Duration.ofSeconds(10))) {
            view.onChange(change -> System.out.println(describe(change)));
            System.out.println(
                    "watching " + prefix + ", currently " + view.snapshot().size() + " keys:");
            view.snapshot().forEach((key, value) -> System.out.println("  " + key + " = " + value));
            ConfigValue<Integer> greetings = view.value("greetings.per.minute", Integer.class, 6);
            greetings.onChange((before, now) -> System.out.println("  (as a number: " + before + " -> " + now + ")"));
            System.out.println("change a key, for example: bin/latchkey put " + prefix + "/greetings.per.minute 12");
            TimeUnit.SECONDS.sleep(time.toSeconds());
            return DONE;
        }
    }

    private static String describe(ConfigChange change) {
        if (change.after() == null) {
            return "- " + change.key() + " (was " + change.before() + ")";
        }
        String was = change.before() == null ? "new" : "was " + change.before();
        return "* " + change.key() + " = " + change.after() + " (" + was + ", version " + change.version() + ")";
    }
}
