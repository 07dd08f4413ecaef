package io.latchkey.cli.migration;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Selects the namespaces to import from an export.
 *
 * @param to the target namespace for an application or one of its namespaces, or null for those in which applications
 *     look
 * @param prefix an application, optionally with environment, cluster and namespace; empty for all
 * @param environment empty if there is only one
 */
public record ApolloNamespaceFilter(@Nullable KeyName to, String prefix, String environment) {
    public ApolloNamespaceFilter {
        prefix = prefix.replaceAll("^/+|/+$", "");
    }

    /**
     * Returns the selected namespaces.
     *
     * @param output receives a message for each namespace that cannot be imported
     */
    public List<ApolloNamespace> select(List<ApolloNamespace> all, Consumer<String> output) {
        List<ApolloNamespace> chosen = all.stream()
                .filter(each -> (each.path() + "/").startsWith(prefix.isEmpty() ? "" : prefix + "/"))
                .filter(each -> environment.isEmpty() || environment.equalsIgnoreCase(each.environment()))
                .toList();
        if (chosen.isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "nothing in the export matches; it contains " + some(all, ApolloNamespace::path));
        }
        List<String> applications = distinct(chosen, ApolloNamespace::application);
        if (to != null && applications.size() > 1) {
            String name = to.namespace();
            if (!applications.contains(name)) {
                throw usage("the export contains several applications, and none is named " + name
                        + "; select one, for example with --prefix " + applications.get(0)
                        + ", or import all with 'latchkey import --all FILE'. Applications: "
                        + some(chosen, ApolloNamespace::application));
            }
            chosen = chosen.stream()
                    .filter(each -> each.application().equals(name))
                    .toList();
        } else if (to == null && applications.contains("")) {
            throw usage("the file does not name its application; run: latchkey import APPLICATION FILE");
        }
        List<String> environments = distinct(chosen, ApolloNamespace::environment);
        if (environments.size() > 1) {
            throw usage("the export contains several environments; select one, for example with --env "
                    + environments.get(0) + ". Environments: " + String.join(", ", environments));
        }
        List<String> exported = distinct(all, ApolloNamespace::application);
        chosen.forEach(each -> warnIfNamedLikeApplication(each, exported, output));
        return chosen.stream().filter(each -> isServed(each, output)).toList();
    }

    /** The adapter cannot distinguish an application's namespace from a shared one. */
    private static void warnIfNamedLikeApplication(
            ApolloNamespace each, List<String> applications, Consumer<String> output) {
        for (String application : applications) {
            if (each.owner().isEmpty() && application.equalsIgnoreCase(each.name())) {
                output.accept("WARNING: clients of " + each.path() + " also receive the keys of application '"
                        + application + "' if they may read them, because it has the same name; rename the namespace");
            }
        }
    }

    private static boolean isServed(ApolloNamespace each, Consumer<String> output) {
        if (each.isShared() && !each.isInDefaultCluster()) {
            output.accept("skipped " + each.path() + ": public namespaces are supported only in the default cluster");
            return false;
        }
        return true;
    }

    /**
     * Maps each namespace to the one in which its applications look for it.
     *
     * @param keepOrder whether all items go into one file, instead of only those that keys cannot represent
     */
    public List<ImportBatch> toImportBatches(List<ApolloNamespace> chosen, boolean keepOrder) {
        Map<String, ApolloNamespace> byPlace = new TreeMap<>();
        for (ApolloNamespace each : chosen) {
            String place = targetOf(each);
            ApolloNamespace other = byPlace.put(place, each);
            if (other != null) {
                throw new CliException(
                        ExitCode.CONFLICT,
                        other.path() + " and " + each.path() + " both map to the namespace " + place
                                + "; nothing was changed. Import them separately with --prefix");
            }
        }
        return byPlace.entrySet().stream()
                .map(each -> each.getValue().toImportBatch(each.getKey(), keepOrder))
                .toList();
    }

    private String targetOf(ApolloNamespace each) {
        if (to == null) {
            return each.targetNamespace(each.application());
        }
        boolean isNamed = each.path().equals(prefix) || to.namespace().endsWith("+" + each.name());
        String place = isNamed ? to.namespace() : each.targetNamespace(to.namespace());
        if (!to.key().isEmpty()) {
            throw usage("an Apollo namespace cannot be imported under a key prefix; nothing was changed. Run: latchkey"
                    + " import " + to.namespace() + "+" + each.name() + " FILE ...");
        }
        return place;
    }

    private static List<String> distinct(Collection<ApolloNamespace> all, Function<ApolloNamespace, String> what) {
        return all.stream().map(what).distinct().sorted().toList();
    }

    private static String some(Collection<ApolloNamespace> all, Function<ApolloNamespace, String> what) {
        return Table.abbreviate(distinct(all, what));
    }

    private static CliException usage(String text) {
        return new CliException(ExitCode.USAGE, text);
    }
}
