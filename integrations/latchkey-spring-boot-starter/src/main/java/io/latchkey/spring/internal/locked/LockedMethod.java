package io.latchkey.spring.internal.locked;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.protocol.ZPath;
import io.latchkey.spring.LockHeldException;
import io.latchkey.spring.Locked;
import io.latchkey.spring.internal.names.ExpressionKeys;
import io.latchkey.spring.internal.names.LockName;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.Expression;
import org.springframework.expression.ParseException;
import org.springframework.expression.ParserContext;
import org.springframework.expression.common.CompositeStringExpression;
import org.springframework.expression.common.LiteralExpression;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.BeanReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.function.SingletonSupplier;

/**
 * The parsed {@link Locked} annotation of one method. Placeholders are resolved once, so that a configuration change
 * cannot rename a lock while it is held. Immutable after construction.
 */
final class LockedMethod {
    private static final ParameterNameDiscoverer PARAMETER_NAMES = new DefaultParameterNameDiscoverer();
    private static final Pattern BARE_VARIABLE = Pattern.compile("#[\\p{L}_]");
    private static final Pattern VARIABLE = Pattern.compile("#([\\p{L}_][\\p{L}\\d_]*)");
    private static final Pattern BUILT_IN_VARIABLE = Pattern.compile("root|this|[ap]\\d+");

    private final Method method;
    private final Locked locked;
    private final ConfigurableBeanFactory beans;
    private final ResultKind kind;
    private final @Nullable Object skipValue;
    private final List<Expression> name;
    private final List<Expression> wait;
    private final List<Expression> minHold;
    /** Parsed on the first call, so that Spring is the one to report a malformed schedule. */
    private final SingletonSupplier<Optional<JobSchedule>> schedule;
    /** Mistakes that make every call fail. */
    private final List<String> errors = new ArrayList<>();
    /** Probable mistakes that do not prevent a call. */
    private final List<String> warnings = new ArrayList<>();

    LockedMethod(Method method, Class<?> targetClass, Locked locked, ConfigurableBeanFactory beans) {
        this.method = method;
        this.locked = locked;
        this.beans = beans;
        this.kind = ResultKind.of(method, targetClass);
        this.skipValue = SkipResults.emptyValue(method, targetClass, kind);
        this.name = parse("name", locked.value());
        this.wait = parse("waitAtMost", skips() && locked.waitAtMost().isEmpty() ? "0s" : locked.waitAtMost());
        this.minHold = parse("minHold", locked.minHold());
        this.schedule = SingletonSupplier.of(() -> parseSchedule(targetClass));
        checkName();
        checkWait();
        checkMinHold();
        if (skips() && skipValue == null) {
            SkipResults.nonNullType(method, kind)
                    .ifPresent(
                            type -> errors.add("ifHeld = SKIP returns null, so the return type must not be " + type));
        }
    }

    private Optional<JobSchedule> parseSchedule(Class<?> targetClass) {
        boolean everyInstance = minHold.size() == 1
                && minHold.getFirst() instanceof LiteralExpression literal
                && literal.getExpressionString().matches("0+[a-z]*");
        EmbeddedValueResolver resolver = new EmbeddedValueResolver(beans);
        return everyInstance
                ? Optional.empty()
                : Optional.ofNullable(JobSchedule.of(
                        method,
                        targetClass,
                        text -> Objects.requireNonNullElse(resolver.resolveStringValue(text), "")));
    }

    private List<Expression> parse(String attribute, String text) {
        String resolved = resolvePlaceholders(attribute, text);
        try {
            Expression template =
                    new SpelExpressionParser().parseExpression(resolved, ParserContext.TEMPLATE_EXPRESSION);
            List<Expression> parts = template instanceof CompositeStringExpression composite
                    ? List.of(composite.getExpressions())
                    : List.of(template);
            for (Expression part : parts) {
                if (part instanceof SpelExpression spel) {
                    checkReferences(attribute, spel.getAST());
                }
            }
            return parts;
        } catch (ParseException | IllegalStateException e) {
            errors.add(attribute + " \"" + resolved + "\" is not a valid expression: " + e.getMessage());
            return List.of();
        }
    }

    private String resolvePlaceholders(String attribute, String text) {
        if (!text.contains("${")) {
            return text;
        }
        String resolved;
        String cause = "";
        try {
            resolved = Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), text);
        } catch (IllegalArgumentException e) {
            resolved = text;
            cause = ": " + e.getMessage();
        }
        if (resolved.contains("${")) {
            warnings.add(attribute + " \"" + text + "\" has an unresolved placeholder and is used literally" + cause);
        }
        return resolved;
    }

    private void checkReferences(String attribute, SpelNode node) {
        if (node instanceof VariableReference && !isVariable(node.toStringAST().substring(1))) {
            warnings.add(attribute + " refers to " + node.toStringAST()
                    + ", which is not a parameter; check the spelling, and compile with -parameters");
        } else if (node instanceof BeanReference
                && !beans.containsBean(node.toStringAST().substring(1).replace("'", ""))) {
            warnings.add(attribute + " refers to " + node.toStringAST() + ", which is not a bean");
        }
        for (int i = 0; i < node.getChildCount(); i++) {
            checkReferences(attribute, node.getChild(i));
        }
    }

    private boolean isVariable(String variable) {
        var parameters = PARAMETER_NAMES.getParameterNames(method);
        return BUILT_IN_VARIABLE.matcher(variable).matches()
                || (parameters != null && Arrays.asList(parameters).contains(variable));
    }

    private void checkName() {
        if (name.isEmpty()) {
            return;
        }
        String sample = name.stream()
                .map(part -> part instanceof LiteralExpression ? part.getExpressionString() : "0")
                .collect(Collectors.joining());
        if (BARE_VARIABLE.matcher(sample).find()) {
            warnings.add("name \"" + locked.value() + "\" has a # outside #{...}, which is literal text, so calls with"
                    + " different arguments share one lock; write #{#id} to use the parameter id");
        }
        try {
            ZPath.requireBelow("/locks", sample);
            if (sample.startsWith("_")) {
                throw new IllegalArgumentException("it must not start with _");
            }
        } catch (IllegalArgumentException e) {
            warnings.add("name \"" + locked.value() + "\" is not a valid lock name: " + e.getMessage());
        }
    }

    private void checkWait() {
        if (wait.size() == 1 && wait.get(0) instanceof LiteralExpression literal) {
            try {
                var unused = waitOptions(literal.getExpressionString());
            } catch (IllegalArgumentException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
    }

    private void checkMinHold() {
        if (minHold.size() == 1 && minHold.get(0) instanceof LiteralExpression literal) {
            try {
                var unused = withMinHold(AcquireOptions.waitForever(), literal.getExpressionString());
            } catch (IllegalArgumentException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
    }

    private static AcquireOptions withMinHold(AcquireOptions options, String text) {
        if (text.matches("0*[1-9]\\d*")) { // Spring would take it for milliseconds.
            throw new IllegalArgumentException("minHold must have a unit, such as " + text + "s, but is " + text);
        }
        try {
            return options.withMinHold(text.isEmpty() ? Duration.ZERO : DurationStyle.detectAndParse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "minHold must be a duration such as 30s or 5m, but is \"" + text + "\"", e);
        }
    }

    private static AcquireOptions waitOptions(String text) {
        if (text.isEmpty()) {
            return AcquireOptions.waitForever();
        }
        try {
            return AcquireOptions.within(DurationStyle.detectAndParse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "waitAtMost must be a duration such as 500ms, 5s or 0s, but is \"" + text + "\"", e);
        }
    }

    /** Returns the mistakes to log at startup. None of them lets the method run without a lock. */
    List<String> problems() {
        List<String> all = new ArrayList<>(warnings);
        errors.forEach(error -> all.add(error + "; every call will fail"));
        return all;
    }

    /** Explains {@link ResultKind#UNSUPPORTED}. */
    String unsupportedResult() {
        return KotlinDetector.isSuspendingFunction(method)
                ? "a suspending function requires kotlinx-coroutines-reactor and kotlin-reflect, and must not return"
                        + " a deferred type other than Flow"
                : unsupportedResult(method.getGenericReturnType().getTypeName());
    }

    static String unsupportedResult(String type) {
        return "it returns " + type + ", whose work can continue after the lock is released; return a completed value,"
                + " or declare CompletionStage, CompletableFuture, Mono or Flux";
    }

    /** The lock name and the options of one call. */
    record Request(String name, AcquireOptions options) {
        /** Returns the options with the time that was spent connecting deducted from the wait. */
        AcquireOptions remainingSince(long startNanos) {
            Duration wait = options.waitAtMost();
            if (wait == null) {
                return options;
            }
            Duration left = wait.minusNanos(MonotonicClock.system().nanos() - startNanos);
            return options.withWaitAtMost(left.isNegative() ? Duration.ZERO : left);
        }
    }

    /**
     * Evaluates the annotation for a call.
     *
     * @throws IllegalStateException if the annotation is malformed
     * @throws IllegalArgumentException if a value cannot be part of a lock name
     */
    Request evaluate(MethodInvocation call) {
        if (!errors.isEmpty()) {
            throw new IllegalStateException("@Locked on " + this + " is invalid: " + String.join("; ", errors));
        }
        var context = new MethodBasedEvaluationContext(call.getThis(), method, call.getArguments(), PARAMETER_NAMES);
        context.setBeanResolver(new BeanFactoryResolver(beans));
        LockName parts = new LockName();
        for (Expression part : name) {
            if (part instanceof LiteralExpression) {
                parts.addLiteral(part.getExpressionString());
                continue;
            }
            Object value = valueOf(part, context);
            ExpressionKeys.unstableType(value).ifPresent(type -> {
                throw new IllegalArgumentException(describe(part) + " must have a stable text form, but "
                        + type.getTypeName() + " does not override toString(); use an ID instead");
            });
            parts.addKey(ExpressionKeys.of(value));
        }
        AcquireOptions options = withMinHold(waitOptions(textOf(wait, context)), textOf(minHold, context));
        return new Request(parts.build(), options);
    }

    private String textOf(List<Expression> template, EvaluationContext context) {
        return template.stream().map(part -> valueOf(part, context).toString()).collect(Collectors.joining());
    }

    /** Rejects null, which would make unrelated calls share a lock. */
    private Object valueOf(Expression part, EvaluationContext context) {
        Object value = part.getValue(context);
        if (value == null) {
            throw new IllegalArgumentException("#{" + part.getExpressionString() + "} is null in @Locked on " + this
                    + "; if it refers to a parameter, compile the class with -parameters");
        }
        return value;
    }

    private String describe(Expression part) {
        return "#{" + part.getExpressionString() + "} in @Locked on " + this;
    }

    LockHeldException heldException(String lock, @Nullable Duration waited, String holder) {
        return new LockHeldException("lock " + lock + " was still held after "
                + (waited == null ? 0 : waited.toMillis()) + " ms, so " + this + " was not called; " + holder);
    }

    LockUnavailableException stoppingException() {
        return new LockUnavailableException(
                this + " was not called because the application is shutting down and no longer waits for locks");
    }

    /** Returns the value that a skipped call returns or completes with. */
    @Nullable
    Object skipValue() {
        return skipValue;
    }

    /**
     * Returns whether a call of this method holds the lock of a call that it makes, for as long as that call works.
     *
     * @param arguments identifies the value of each argument with a number, which is negative if it is unknown
     */
    boolean covers(List<Integer> arguments, LockedMethod callee, List<Integer> calleeArguments) {
        Optional<String> own = nameIn(arguments);
        return own.isPresent()
                && own.equals(callee.nameIn(calleeArguments))
                && (callee.kind == ResultKind.VALUE || callee.kind == kind);
    }

    /** Returns the name with the numbers of the arguments instead of its variables, or empty if one is unknown. */
    private Optional<String> nameIn(List<Integer> arguments) {
        List<String> parameters =
                Arrays.asList(Objects.requireNonNullElse(PARAMETER_NAMES.getParameterNames(method), new String[0]));
        StringBuilder text = new StringBuilder();
        Matcher variable = VARIABLE.matcher(locked.value());
        while (variable.find()) {
            String word = variable.group(1);
            int index = word.matches("[ap]\\d{1,3}") ? Integer.parseInt(word.substring(1)) : parameters.indexOf(word);
            if (index < 0 || index >= arguments.size() || arguments.get(index) < 0) {
                return Optional.empty();
            }
            variable.appendReplacement(text, "#" + arguments.get(index));
        }
        return Optional.of(variable.appendTail(text).toString());
    }

    /** Returns the schedule if only one instance must run the method in each of its periods, otherwise null. */
    @Nullable
    JobSchedule schedule() {
        return schedule.obtain().orElse(null);
    }

    ResultKind kind() {
        return kind;
    }

    Class<?> returnType() {
        return method.getReturnType();
    }

    boolean skips() {
        return locked.ifHeld() == Locked.IfHeld.SKIP;
    }

    boolean failsIfLost() {
        return locked.ifLost() != Locked.IfLost.WARN;
    }

    boolean interruptsIfLost() {
        return locked.ifLost() == Locked.IfLost.INTERRUPT;
    }

    /** Returns the message for a way in which the method would run without its lock. */
    String unprotected(String reason) {
        return "@Locked cannot protect " + this + ": " + reason;
    }

    @Override
    public String toString() {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }
}
