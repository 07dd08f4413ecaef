package io.latchkey.cli.cluster;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.discovery.Service;
import io.latchkey.server.api.discovery.ServiceInstance;
import io.latchkey.server.api.discovery.ServiceList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "services",
        description = "List the services that Dubbo, Spring Cloud Zookeeper, Curator and groups have registered.",
        footer = {
            "  latchkey services                  list services and their instance counts",
            "  latchkey services --search order   list services whose name contains 'order'",
            "  latchkey services orders           list the instances of one service",
            "  latchkey services orders -o json   include the full metadata"
        })
public final class ServicesCommand extends ApiCommand {
    private static final int LIMIT_MAX = 1_000;
    private static final int VALUE_WIDTH = 40;
    private static final String RESTRICTED = "ACLs hide some registrations, such as those that Dubbo makes with"
            + " credentials; an administrator can override the ACLs on the Clients page of the admin UI";

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Service name, Dubbo interface or group name.")
    private @Nullable String name;

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            description = "List only services whose name contains TEXT, ignoring case.")
    private String search = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "1000",
            description =
                    "Maximum number of services or, with NAME, of instances per service (each path is one service; at most 1000). Default: ${DEFAULT-VALUE}.")
    private int limit = LIMIT_MAX;

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (limit < 1) {
            throw usageError("--limit must be positive, but is " + limit);
        } else if (name != null && limit > LIMIT_MAX) {
            throw usageError("with NAME, --limit must be between 1 and 1000, but is " + limit);
        } else if (name != null && !search.isEmpty()) {
            throw usageError("NAME and --search are mutually exclusive");
        }
        ApiClient.Listing<ServiceList> listing = name == null
                ? client().getUpTo(limit, "/services?instances=0&q=" + KeyName.encode(search), ServiceList.class)
                : new ApiClient.Listing<>(
                        client().get(
                                        "/services?instances=" + limit + "&name=" + KeyName.encode(name),
                                        ServiceList.class),
                        false);
        ServiceList response = listing.page();
        CommandResult result = name == null ? services(listing) : instances(response);
        if (isRestricted(response)) {
            result = result.withNote(RESTRICTED);
        }
        return response.complete()
                ? result
                : result.withNote("the tree is too large to inspect completely; services or instances may be missing");
    }

    private static boolean isRestricted(ServiceList response) {
        return Boolean.TRUE.equals(response.restricted());
    }

    private CommandResult services(ApiClient.Listing<ServiceList> listing) {
        ServiceList response = listing.page();
        List<Service> services = response.services();
        if (services.isEmpty()) {
            String none = search.isEmpty() ? "no services are registered" : "no service matches";
            return new CommandResult(response, isRestricted(response) ? "no readable service was found" : none);
        }
        Table table = new Table("SERVICE", "LAYOUT", "INSTANCES", "PATH");
        services.forEach(
                service -> table.row(service.name(), layout(service), String.valueOf(service.count()), service.path()));
        return withCount(
                new CommandResult(listing, table),
                services.size(),
                response.total(),
                "services; raise --limit to see the others");
    }

    private CommandResult instances(ServiceList response) {
        if (response.services().isEmpty()) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "service '" + name
                            + "' has no instances that you may read; "
                            + (isRestricted(response) ? RESTRICTED : "run 'latchkey services' to list the services"));
        }
        Table table = new Table("ADDRESS", "LAYOUT", "SESSION", "AGE", "PATH", "METADATA");
        int shown = 0;
        int total = 0;
        for (Service service : response.services()) {
            total += service.count();
            for (ServiceInstance instance : service.instances()) {
                shown++;
                table.row(
                        instance.address(),
                        layout(service),
                        Objects.toString(instance.session(), "persistent"),
                        DurationConverter.format(response.nowMs() - instance.sinceMs()),
                        service.path(),
                        metadata(instance.metadata()));
            }
        }
        return withCount(new CommandResult(response, table), shown, total, "instances");
    }

    private static CommandResult withCount(CommandResult result, int shown, int total, String what) {
        return shown < total ? result.withNote("showing " + shown + " of " + total + " " + what) : result;
    }

    private static String layout(Service service) {
        return service.layout().toLowerCase(Locale.ROOT);
    }

    private static String metadata(Map<String, String> entries) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + abbreviate(entry.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String abbreviate(String value) {
        return value.length() <= VALUE_WIDTH ? value : value.substring(0, VALUE_WIDTH) + "...";
    }
}
