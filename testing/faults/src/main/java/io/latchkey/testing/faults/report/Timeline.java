package io.latchkey.testing.faults.report;

import io.latchkey.testing.faults.check.Analysis;
import io.latchkey.testing.faults.check.CheckResult;
import io.latchkey.testing.faults.check.Violation;
import io.latchkey.testing.faults.history.FaultSpan;
import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.HolderKind;
import io.latchkey.testing.faults.history.LockHold;
import io.latchkey.testing.faults.history.Operation;
import io.latchkey.testing.faults.history.Outcome;
import io.latchkey.testing.faults.history.Read;
import io.latchkey.testing.faults.history.RoleChange;
import io.latchkey.testing.faults.history.RoleChange.Role;
import io.latchkey.testing.faults.history.WatchStep;
import io.latchkey.testing.faults.history.Write;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Plots a run: faults, server roles, lock holders, watch events, violations and request latencies. */
public final class Timeline {
    private static final int LEFT = 130;
    private static final int RIGHT = 30;
    private static final int TOP = 44;
    private static final int PLOT_WIDTH_MIN = 1_100;
    private static final int PIXELS_PER_SECOND = 16;
    private static final int LANE = 20;
    private static final int BAR = 14;
    private static final int DECADE = 44;

    /** The latency axis spans 0.1 ms to 10 s. */
    private static final List<String> LATENCIES = List.of("0.1 ms", "1 ms", "10 ms", "100 ms", "1 s", "10 s");

    /** Successful operations beyond this number are sampled. */
    private static final int POINTS_MAX = 20_000;

    private static final String BLUE = "#0072b2";
    private static final String SKY = "#9fd0ee";
    private static final String GREEN = "#009e73";
    private static final String ORANGE = "#e69f00";
    private static final String PURPLE = "#cc79a7";
    private static final String RED = "#d7191c";
    private static final String GRAY = "#b8b8b8";
    private static final String BLACK = "#222222";
    private static final List<String> HOLDERS = List.of(BLUE, GREEN, PURPLE);

    private final Svg svg = new Svg();
    private final History history;
    private final long end;
    private final int plotWidth;
    private int y = TOP;

    private Timeline(History history) {
        this.history = history;
        end = history.now();
        plotWidth = (int) Math.max(PLOT_WIDTH_MIN, end / 1e9 * PIXELS_PER_SECOND);
    }

    /** Returns the plot as an SVG document. */
    public static String render(String title, History history, Analysis analysis) {
        return new Timeline(history).draw(title, analysis);
    }

    private String draw(String title, Analysis analysis) {
        svg.text(LEFT, 24, "start", 16, title);
        drawFaults();
        drawRoles();
        drawLocks();
        drawLostLeases();
        drawWatchEvents();
        drawViolations(analysis);
        drawLatencies();
        for (FaultSpan fault : history.all(FaultSpan.class)) {
            svg.rect(x(fault.start()), TOP, x(fault.end()) - x(fault.start()), y - TOP, BLACK, 0.05, "");
        }
        drawTimeAxis();
        drawLegend(
                "Servers",
                List.of("leader", "follower", "no quorum", "down or paused"),
                List.of(BLUE, SKY, ORANGE, GRAY));
        drawLegend(
                "Locks",
                List.of("locker-1", "locker-2", "locker-3", "lease lost"),
                List.of(BLUE, GREEN, PURPLE, BLACK));
        drawLegend(
                "Requests", List.of("write", "synced read", "read", "no response"), List.of(BLUE, GREEN, GRAY, ORANGE));
        return svg.finish(LEFT + plotWidth + RIGHT, y + 10);
    }

    private double x(long time) {
        return LEFT + (double) plotWidth * time / end;
    }

    private void label(String text) {
        svg.text(LEFT - 8, y + 11, "end", 12, text);
    }

    private void bar(long from, long to, String color, String tooltip) {
        svg.rect(x(from), y, Math.max(0.6, x(to) - x(from)), BAR, color, 1, tooltip);
    }

    /** Uses one lane per kind, because faults of different kinds overlap. */
    private void drawFaults() {
        Map<String, List<FaultSpan>> kinds = history.all(FaultSpan.class).stream()
                .collect(Collectors.groupingBy(FaultSpan::kind, TreeMap::new, Collectors.toList()));
        kinds.forEach((kind, faults) -> {
            label(kind);
            for (FaultSpan fault : faults) {
                bar(fault.start(), fault.end(), "#f2c9a0", fault.fault() + ": " + fault.detail());
                String target = fault.fault().substring(fault.fault().indexOf('-') + 1);
                String servers = fault.servers().stream().map(String::valueOf).collect(Collectors.joining(","));
                svg.text(x(fault.start()) + 2, y + 11, "start", 10, target + " " + servers);
            }
            y += LANE;
        });
        y += LANE / 2;
    }

    private void drawRoles() {
        Map<Integer, List<RoleChange>> servers = history.all(RoleChange.class).stream()
                .collect(Collectors.groupingBy(RoleChange::server, TreeMap::new, Collectors.toList()));
        servers.forEach((server, changes) -> {
            label("server " + server);
            for (int i = 0; i < changes.size(); i++) {
                long until = i + 1 < changes.size() ? changes.get(i + 1).time() : end;
                bar(changes.get(i).time(), until, colorOf(changes.get(i).role()), "");
            }
            y += LANE;
        });
        y += LANE / 2;
    }

    private static String colorOf(Role role) {
        return switch (role) {
            case LEADER -> BLUE;
            case FOLLOWER -> SKY;
            case NO_QUORUM -> ORANGE;
            case UNREACHABLE -> GRAY;
        };
    }

    private void drawLocks() {
        List<LockHold> all = history.all(LockHold.class).stream()
                .filter(hold -> HolderKind.of(hold.lock()) == HolderKind.BUSY)
                .toList();
        List<String> clients =
                all.stream().map(LockHold::client).distinct().sorted().toList();
        Map<String, List<LockHold>> locks =
                all.stream().collect(Collectors.groupingBy(LockHold::lock, TreeMap::new, Collectors.toList()));
        locks.forEach((lock, holds) -> {
            label("lock '" + lock + "'");
            for (LockHold hold : holds) {
                String color = HOLDERS.get(clients.indexOf(hold.client()) % HOLDERS.size());
                bar(hold.start(), hold.end(), color, hold.client() + ", token 0x" + Long.toHexString(hold.token()));
                if (hold.lost()) {
                    svg.rect(x(hold.end()), y - 2, 2, BAR + 4, BLACK, 1, hold.client() + " lost its lease");
                }
            }
            y += LANE;
        });
    }

    /** Uses one lane per kind of holder, because the other locks are too many for a lane each. */
    private void drawLostLeases() {
        for (HolderKind kind : EnumSet.complementOf(EnumSet.of(HolderKind.BUSY))) {
            label("lost: " + kind);
            for (LockHold hold : history.all(LockHold.class)) {
                if (hold.lost() && hold.end() <= end && HolderKind.of(hold.lock()) == kind) {
                    svg.rect(x(hold.end()), y, 1, BAR, BLACK, 1, hold.client() + " lost its lease");
                }
            }
            y += LANE;
        }
    }

    private void drawWatchEvents() {
        label("watch events");
        history.all(WatchStep.class).stream()
                .filter(step -> step.kind() == WatchStep.Kind.EVENT)
                .mapToInt(step -> (int) x(step.time()))
                .distinct()
                .forEach(pixel -> svg.rect(pixel, y, 1, BAR, GRAY, 1, ""));
        y += LANE;
    }

    private void drawViolations(Analysis analysis) {
        label("violations");
        Set<Integer> drawn = new HashSet<>();
        for (CheckResult result : analysis.results()) {
            for (Violation violation : result.violations()) {
                double at = x(violation.time());
                if (drawn.add((int) at)) {
                    svg.rect(at - 1, y, 3, BAR, RED, 1, result.name() + ": " + violation.message());
                }
            }
        }
        if (drawn.isEmpty()) {
            svg.text(LEFT, y + 11, "start", 12, "none");
        }
        y += LANE + LANE / 2;
    }

    /** Plots each request at its start time, on a logarithmic axis. */
    private void drawLatencies() {
        int decades = LATENCIES.size() - 1;
        int bottom = y + decades * DECADE;
        for (int i = 0; i <= decades; i++) {
            svg.rect(LEFT, bottom - i * DECADE, plotWidth, 0.5, GRAY, 1, "");
            svg.text(LEFT - 8, bottom - i * DECADE + 4, "end", 11, (i == decades ? "latency " : "") + LATENCIES.get(i));
        }
        List<Operation> operations = history.all(Operation.class);
        int stride = 1 + operations.size() / POINTS_MAX;
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            boolean answered = operation.outcome() != Outcome.UNKNOWN;
            if (!answered || i % stride == 0) {
                double decade = Math.log10(Math.max(1, (operation.end() - operation.start()) / 1e5));
                svg.dot(
                        x(operation.start()),
                        bottom - Math.min(decade, decades) * DECADE,
                        answered ? 1.2 : 2.2,
                        answered ? colorOf(operation) : ORANGE);
            }
        }
        y = bottom;
    }

    private static String colorOf(Operation operation) {
        return switch (operation) {
            case Read read -> read.synced() ? GREEN : GRAY;
            case Write _ -> BLUE;
        };
    }

    private void drawTimeAxis() {
        for (long second = 0; TimeUnit.SECONDS.toNanos(second) <= end; second += 5) {
            double at = x(TimeUnit.SECONDS.toNanos(second));
            svg.rect(at, y, 1, 5, BLACK, 1, "");
            svg.text(at, y + 18, "middle", 11, second + " s");
        }
        y += 2 * LANE;
    }

    private void drawLegend(String title, List<String> names, List<String> colors) {
        label(title);
        for (int i = 0; i < names.size(); i++) {
            svg.rect(LEFT + i * 130, y + 1, 12, 12, colors.get(i), 1, "");
            svg.text(LEFT + i * 130 + 18, y + 11, "start", 12, names.get(i));
        }
        y += LANE;
    }
}
