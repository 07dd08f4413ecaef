package io.latchkey.server.http.config;

import io.latchkey.server.api.config.KeyEntry;
import io.latchkey.server.api.plan.Plan;
import io.latchkey.server.api.plan.PlanRequest;
import io.latchkey.server.api.plan.PlanStep;
import io.latchkey.server.api.plan.PlanStep.Kind;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.release.PointInTime;
import io.latchkey.server.config.release.PointInTimeView;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.Page;
import io.latchkey.server.http.support.ProblemException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares one page of a wanted state with the published values. To the plan, a key that the caller may not read is
 * absent, so it is never pruned, and a write that expects its absence fails. Runs on one worker thread.
 */
final class Planner {
    private final HttpLoopContext loop;
    private final AuthenticatedCaller caller;
    private final ConfigTree config;
    private final String namespace;
    private final PlanRequest request;
    private final int limit;
    private final ConfigReader.Bulk reader;
    private final NamespaceState live;
    private final Map<Long, Optional<PlanStep.Undone>> emergenciesByZxid = new HashMap<>();

    Planner(
            HttpLoopContext loop,
            AuthenticatedCaller caller,
            ConfigTree config,
            String namespace,
            PlanRequest request,
            int limit) {
        this.loop = loop;
        this.caller = caller;
        this.config = config;
        this.namespace = namespace;
        this.request = request;
        this.limit = limit;
        this.reader = loop.reader(config.tree(), caller).bulk(namespace);
        String zxid = request.zxid();
        this.live = NamespaceState.of(
                config, namespace, zxid == null ? null : new PointInTime.AtZxid(Long.parseLong(zxid)));
    }

    Plan plan() {
        String at = request.at();
        if (at != null) {
            PointInTimeView past = PointInTimeView.of(config, namespace, PointInTimeRoutes.pointInTime(loop, at));
            return rollback(live.names(loop.keys(), "", request.after(), past.deletedSince()), past::get);
        } else if (!request.undo().isEmpty()) {
            return undo();
        }
        NavigableMap<String, KeyWrite> wanted = new TreeMap<>();
        if (!request.changes().isEmpty()) {
            ReleaseBody.editsOfAnySize(namespace, request.changes())
                    .forEach(edit -> wanted.put(edit.key().key(), edit));
        }
        String end = request.more() ? wanted.lastKey() : null;
        String prefix = request.prefix();
        if (prefix != null && !wanted.keySet().stream().allMatch(name -> name.startsWith(prefix))) {
            throw ProblemException.badRequest("every key in \"changes\" must start with the prefix '" + prefix + "'");
        }
        Stream<String> names = prefix == null
                ? wanted.tailMap(request.after(), false).keySet().stream()
                : live.names(loop.keys(), prefix, request.after(), wanted.keySet());
        return page(
                names.takeWhile(name -> end == null || name.compareTo(end) <= 0),
                name -> {
                    KeyWrite edit = wanted.get(name);
                    return edit == null ? unlisted(name) : step(edit);
                },
                end);
    }

    private Plan undo() {
        NavigableMap<String, Supplier<@Nullable ConfigKeyEntry>> previous = new TreeMap<>();
        for (int number : new LinkedHashSet<>(request.undo().reversed())) { // The last undo of a key decides.
            Release release = PointInTimeView.find(ReleaseStore.of(config.tree(), namespace), namespace, number);
            for (Release.Item item : release.items()) {
                ExpansionBudget.chargeEntry(item.key(), "");
                previous.putIfAbsent(item.key(), () -> ReleaseWrite.Undo.before(config, namespace, release, item));
            }
        }
        return rollback(
                previous.tailMap(request.after(), false).keySet().stream(),
                key -> Objects.requireNonNull(previous.get(key.key())).get());
    }

    /** Lists only the keys that differ. */
    private Plan rollback(Stream<String> names, Function<ConfigKey, @Nullable ConfigKeyEntry> past) {
        return page(
                names.filter(name -> caller.canReadKey(namespace, name)),
                name -> {
                    ConfigKeyEntry then = past.apply(new ConfigKey(namespace, name));
                    ConfigKeyEntry current = live.get(name);
                    Kind kind = kind(current, then == null ? null : reader.value(then));
                    return kind == Kind.UNCHANGED ? null : new PlanStep(name, kind, entry(current), entry(then), null);
                },
                null);
    }

    /** @param end the cursor if all steps fit */
    private Plan page(Stream<String> names, Function<String, @Nullable PlanStep> planned, @Nullable String end) {
        Page<PlanStep> page = new Page<>();
        String next = end;
        long bytes = 0;
        for (Iterator<String> rest = names.iterator(); rest.hasNext(); ) {
            PlanStep step = planned.apply(rest.next());
            if (step == null) {
                continue;
            }
            bytes += length(step.current()) + length(step.restored());
            boolean isFull = page.elements().size() == limit
                    || (bytes > loop.config().limits().responseBytesMax()
                            && !page.elements().isEmpty());
            if (isFull || !page.add(step)) {
                next = page.elements().getLast().key();
                break;
            }
        }
        String zxid = Objects.requireNonNullElse(
                request.zxid(), ApiJson.zxid(config.tree().zxid()));
        return new Plan(zxid, config.hasNamespace(namespace), page.elements(), next);
    }

    private @Nullable PlanStep unlisted(String name) {
        if (current(name) == null) {
            return null;
        }
        return request.prune()
                ? step(new KeyWrite(new ConfigKey(namespace, name), null, WriteCondition.NONE))
                : new PlanStep(name, Kind.OTHER, null, null, null);
    }

    private PlanStep step(KeyWrite wanted) {
        ConfigKeyEntry current = current(wanted.key().key());
        Kind kind = kind(current, wanted.value());
        if (kind.writes() && !wanted.condition().holds(current)) {
            kind = Kind.CONFLICT;
        } else if (kind.writes()) {
            ReleaseBody.checkSize(wanted);
        }
        return new PlanStep(wanted.key().key(), kind, entry(current), null, kind.writes() ? undone(wanted) : null);
    }

    private Kind kind(@Nullable ConfigKeyEntry current, byte @Nullable [] wanted) {
        if (Arrays.equals(current == null ? null : reader.value(current), wanted)) {
            return Kind.UNCHANGED;
        } else if (current == null || wanted == null) {
            return current == null ? Kind.ADD : Kind.DELETE;
        }
        return switch (request.onConflict()) {
            case null -> Kind.CHANGE;
            case overwrite -> Kind.CHANGE;
            case skip -> Kind.KEEP;
            case abort -> Kind.CONFLICT;
        };
    }

    private @Nullable ConfigKeyEntry current(String name) {
        return caller.canReadKey(namespace, name) ? live.get(name) : null;
    }

    private @Nullable KeyEntry entry(@Nullable ConfigKeyEntry stored) {
        return stored == null ? null : ConfigMessages.entry(stored, reader.value(stored), null);
    }

    private static int length(@Nullable KeyEntry entry) {
        return entry == null ? 0 : entry.bytes();
    }

    /** Any change undoes an override. Only a value that a rollback has withdrawn undoes that rollback. */
    private PlanStep.@Nullable Undone undone(KeyWrite wanted) {
        Revision newest = caller.canReadKey(wanted.key()) ? config.newest(wanted.key()) : null;
        PlanStep.Undone last = newest == null
                ? null
                : emergenciesByZxid
                        .computeIfAbsent(newest.zxid(), this::emergencyAt)
                        .orElse(null);
        return last == null || !last.rollback() || isWithdrawn(wanted) ? last : null;
    }

    private Optional<PlanStep.Undone> emergencyAt(long zxid) {
        return Optional.ofNullable(ReleaseStore.of(config.tree(), namespace).createdBy(zxid))
                .filter(release -> release.kind() != Release.ReleaseType.CHANGE)
                .map(release -> new PlanStep.Undone(
                        release.number(),
                        release.kind() == Release.ReleaseType.ROLLBACK,
                        release.author(),
                        release.comment()));
    }

    /** A rollback withdraws the values that the key has had since it last had the restored one. */
    private boolean isWithdrawn(KeyWrite wanted) {
        ConfigKey key = wanted.key();
        ConfigKeyEntry current = config.get(key);
        byte[] restored = current == null ? null : reader.value(current);
        for (int version = config.version(key) - 1; version > 0; version--) {
            KeyChange earlier = config.revision(key, version);
            if (earlier == null || !caller.canReadVersion(earlier)) {
                break;
            }
            byte[] value = reader.value(earlier);
            if (Arrays.equals(value, restored)) {
                return false;
            } else if (Arrays.equals(value, wanted.value())) {
                return true;
            }
        }
        return false;
    }
}
