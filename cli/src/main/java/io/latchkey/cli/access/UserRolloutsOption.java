package io.latchkey.cli.access;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.access.UserInfo;
import io.latchkey.server.api.rollout.RolloutAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Lists or aborts the rollouts and scheduled releases of a user who loses access. They would otherwise continue. */
final class UserRolloutsOption {
    @Option(
            names = "--abort-rollouts",
            description =
                    "Also abort the user's rollouts and scheduled releases. Without it, they continue and are listed.")
    private boolean abort;

    /** Sends a POST request. */
    interface Sender {
        void post(String path, RolloutAction body) throws InterruptedException;
    }

    boolean isGiven() {
        return abort;
    }

    private static String describe(UserInfo.ActiveRollout rollout) {
        return (rollout.namespace() == null
                        ? "one in a namespace that you cannot read"
                        : rollout.namespace() + " " + rollout.number())
                + " (" + rollout.state() + ")";
    }

    /** Returns what {@link #apply} would abort or leave. */
    Optional<String> preview(UserInfo user) {
        List<String> listed =
                user.rollouts().stream().map(UserRolloutsOption::describe).toList();
        return listed.isEmpty()
                ? Optional.empty()
                : Optional.of("these rollouts and scheduled releases would " + (abort ? "be aborted: " : "continue: ")
                        + String.join(", ", listed));
    }

    /**
     * Returns what was aborted or remains. Call it after the user has lost access, which must not depend on it.
     *
     * @param user the user as the server describes it
     * @throws CliException if any rollout could not be aborted; the others are aborted
     */
    Optional<String> apply(UserInfo user, Sender sender) throws InterruptedException {
        String name = user.name();
        List<String> listed = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        for (UserInfo.ActiveRollout rollout : user.rollouts()) {
            String namespace = rollout.namespace();
            String described = describe(rollout);
            listed.add(described);
            if (abort && namespace == null) {
                failed.add(described);
            } else if (abort && namespace != null) {
                try {
                    sender.post(
                            "/namespaces/" + KeyName.encode(namespace) + "/rollouts/" + rollout.number() + "/abort",
                            new RolloutAction(null, "requested by " + name + ", who has lost access", null));
                } catch (CliException e) {
                    failed.add(described + ": " + e.getMessage());
                }
            }
        }
        if (!failed.isEmpty()) {
            throw new CliException(
                    ExitCode.FAILED, "cannot abort every rollout of " + name + ": " + String.join("; ", failed));
        }
        String all = String.join(", ", listed);
        return listed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        abort
                                ? "aborted the rollouts and scheduled releases of " + name + ": " + all
                                : "rollouts and scheduled releases of " + name + " continue: " + all
                                        + "; abort them with: latchkey rollout abort NAMESPACE NUMBER");
    }
}
