package io.latchkey.spring.internal.locked;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The recurring {@link Scheduled} annotations of one method.
 *
 * @param jobName distinguishes the jobs that share a lock
 * @param periods for each annotation, the time from a run to the next one
 * @param async whether the method runs on another thread than its caller
 */
record JobSchedule(String jobName, List<Function<Instant, Duration>> periods, boolean async) {
    /** How early a scheduler can fire, and how long before the next run a turn ends at most. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private static final Duration TURN_MAX = Duration.ofDays(3650);
    private static final Set<String> SCHEDULER_CLASSES = Set.of(
            "org.springframework.scheduling.support.ScheduledMethodRunnable",
            "org.springframework.scheduling.annotation.ScheduledAnnotationReactiveSupport$SubscribingRunnable");

    /**
     * Returns null if the method has no recurring schedule.
     *
     * @param resolver resolves placeholders and expressions
     */
    static @Nullable JobSchedule of(Method method, Class<?> type, UnaryOperator<String> resolver) {
        List<Function<Instant, Duration>> periods = new ArrayList<>();
        for (Scheduled each :
                AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)) {
            String cron = resolver.apply(each.cron());
            String text = resolver.apply(each.fixedRateString() + each.fixedDelayString());
            long number = Math.max(each.fixedRate(), each.fixedDelay());
            if (!cron.isEmpty() && !cron.equals(Scheduled.CRON_DISABLED)) {
                String zone = resolver.apply(each.zone());
                ZoneId zoneId = zone.isEmpty()
                        ? ZoneId.systemDefault()
                        : StringUtils.parseTimeZoneString(zone).toZoneId();
                CronExpression expression = CronExpression.parse(cron);
                periods.add(now -> untilNextRun(expression, now.atZone(zoneId)));
            } else if (!text.isEmpty() || number >= 0) {
                Duration period = text.isEmpty()
                        ? Duration.of(number, each.timeUnit().toChronoUnit())
                        : DurationFormatterUtils.detectAndParse(
                                text,
                                DurationFormat.Unit.fromChronoUnit(
                                        each.timeUnit().toChronoUnit()));
                periods.add(_ -> period);
            }
        }
        boolean async = AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(type, Async.class);
        String name = ClassUtils.getShortName(type) + "." + method.getName();
        return periods.isEmpty() ? null : new JobSchedule(name, List.copyOf(periods), async);
    }

    /** A run that starts just before a trigger time, and is nearer to it than to the previous one, is that time's run. */
    private static Duration untilNextRun(CronExpression cron, ZonedDateTime now) {
        ZonedDateTime next = cron.next(now);
        if (next != null) {
            Duration ahead = Duration.between(now, next);
            if (ahead.compareTo(TOLERANCE) < 0 && next.equals(cron.next(now.minus(ahead)))) {
                next = cron.next(next);
            }
        }
        return next == null ? TURN_MAX : Duration.between(now, next);
    }

    /** Returns how long other instances must skip the job. The turn ends early, so that it never blocks the next run. */
    Duration turnFrom(Instant now) {
        Duration period = periods.stream()
                .map(each -> each.apply(now))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return min(period.minus(min(period.dividedBy(10), TOLERANCE)), TURN_MAX);
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Returns false for a direct call, such as a manual run. The caller of an asynchronous method is unknown. */
    boolean triggeredThisCall() {
        return async
                || StackWalker.getInstance()
                        .walk(frames -> frames.anyMatch(frame -> SCHEDULER_CLASSES.contains(frame.getClassName())));
    }
}
