package io.latchkey.spring.internal.locked;

import static io.latchkey.spring.internal.locked.SlotFlow.BEAN;
import static io.latchkey.spring.internal.locked.SlotFlow.OTHER;

import io.latchkey.spring.Locked;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Finds the calls of a bean's {@link Locked} methods that bypass its proxy. Each such call has {@code this} as its
 * receiver, so this class follows that reference from the bean's methods, through arguments, results, fields and
 * captured variables. That covers superclasses, lambdas, inner classes and helpers alike, in any JVM language.
 */
final class SelfInvocations {
    /** A subclass of this only resumes the suspending function that created it. */
    private static final String CONTINUATION = "kotlin/coroutines/jvm/internal/ContinuationImpl";

    /** A running locked method, whose arguments are marked with their positions. */
    private record Hold(LockedMethod method, List<Integer> arguments) {}

    /** @param hold the locked method that the code runs in, if any */
    private record Visit(
            MethodModel method,
            List<Integer> arguments,
            @Nullable Hold hold) {}

    private enum Dispatch {
        STATIC,
        EXACT,
        VIRTUAL
    }

    private final Class<?> type;
    private final String bean;
    private final ClassFiles files;
    /** By name and descriptor. */
    private final Map<String, LockedMethod> locked = new HashMap<>();

    private final Set<Visit> visits = new LinkedHashSet<>();
    private final Set<String> holders = new HashSet<>();
    private final Set<String> fieldsWithBean = new HashSet<>();
    private final Set<MethodModel> returningBean = new HashSet<>();
    private final Set<String> problems = new TreeSet<>();

    private SelfInvocations(Class<?> type, LockedMethods methods) {
        this.type = type;
        this.bean = ClassFiles.nameOf(type);
        this.files = new ClassFiles(type);
        for (Method method : methods.in(type)) {
            locked.put(method.getName() + Type.getMethodDescriptor(method), methods.get(method, type));
        }
    }

    /**
     * Returns a message for each place that would run a locked method without its lock.
     *
     * @param finalRunsOnBean whether a final method of that name runs on the bean; on a subclass proxy, its calls lock
     */
    static Set<String> find(Class<?> type, LockedMethods methods, Predicate<String> finalRunsOnBean) {
        SelfInvocations search = new SelfInvocations(type, methods);
        for (ClassModel each : search.files.hierarchy(search.bean)) {
            // Otherwise the unused andThen would rule out every bean that is a Function or a Consumer.
            if (!each.flags().has(AccessFlag.INTERFACE)
                    || !search.isOpaque(each.thisClass().asInternalName())) {
                each.methods().stream()
                        .filter(method -> search.isEntry(method, finalRunsOnBean))
                        .forEach(search::enter);
            }
        }
        // What one method stores or returns changes the others, so repeat until nothing new is known.
        for (int known = -1; known != search.factCount(); ) {
            known = search.factCount();
            for (Visit visit : List.copyOf(search.visits)) {
                MethodModel method = visit.method();
                method.code()
                        .ifPresent(code -> SlotFlow.follow(
                                code, method.methodTypeSymbol(), visit.arguments(), search.new Exits(visit)));
            }
        }
        return search.problems;
    }

    private int factCount() {
        return visits.size() + fieldsWithBean.size() + returningBean.size();
    }

    /** Returns whether code outside the bean calls the method. Spring calls annotated methods of any visibility. */
    private boolean isEntry(MethodModel method, Predicate<String> finalRunsOnBean) {
        if (has(method, AccessFlag.STATIC) || has(method, AccessFlag.SYNTHETIC)) {
            return false;
        }
        boolean annotated =
                method.findAttribute(Attributes.runtimeVisibleAnnotations()).isPresent();
        if (nameOf(method).equals(ConstantDescs.INIT_NAME)) {
            return true;
        } else if (has(method, AccessFlag.PRIVATE)) {
            return annotated;
        }
        // A bridge only forwards, so it does not hide the inherited method with its signature.
        boolean overridden = files.method(
                        bean, nameOf(method), method.methodType().stringValue())
                .filter(actual -> !actual.equals(method) && !has(actual, AccessFlag.BRIDGE))
                .isPresent();
        return !overridden && (annotated || !has(method, AccessFlag.FINAL) || finalRunsOnBean.test(nameOf(method)));
    }

    private void enter(MethodModel method) {
        LockedMethod own = locked.get(nameOf(method) + method.methodType().stringValue());
        List<Integer> arguments =
                new ArrayList<>(IntStream.range(0, method.methodTypeSymbol().parameterCount())
                        .mapToObj(position -> own == null ? OTHER : position)
                        .toList());
        Hold hold = own == null ? null : new Hold(own, List.copyOf(arguments));
        arguments.addFirst(BEAN);
        visits.add(new Visit(method, arguments, hold));
    }

    /** Any method of an object that keeps the bean can be called later, and its inner classes can reach the bean too. */
    private void enterHolder(String holder) {
        if (!holders.add(holder)) {
            return;
        }
        for (ClassModel each : files.hierarchy(holder)) {
            if (!isOpaque(each.thisClass().asInternalName())
                    && !files.hierarchy(bean).contains(each)) {
                for (MethodModel method : each.methods()) {
                    int receivers = has(method, AccessFlag.STATIC) ? 0 : 1;
                    int count = receivers + method.methodTypeSymbol().parameterCount();
                    visits.add(new Visit(method, Collections.nCopies(count, OTHER), null));
                }
                each.findAttribute(Attributes.innerClasses()).stream()
                        .flatMap(attribute -> attribute.classes().stream())
                        .map(inner -> inner.innerClass().asInternalName())
                        .filter(inner -> inner.startsWith(holder + "$"))
                        .forEach(this::enterHolder);
            }
        }
    }

    /** The JDK's containers are not followed, because a field of theirs would mix the bean with all other objects. */
    private boolean isOpaque(String name) {
        ClassLoader loader = files.load(name).map(Class::getClassLoader).orElse(null);
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    private boolean isContinuation(String name) {
        return files.load(name)
                .map(Class::getSuperclass)
                .filter(parent -> ClassFiles.nameOf(parent).equals(CONTINUATION))
                .isPresent();
    }

    private static boolean has(MethodModel method, AccessFlag flag) {
        return method.flags().has(flag);
    }

    private static String nameOf(MethodModel method) {
        return method.methodName().stringValue();
    }

    private static String internalName(ClassDesc type) {
        String descriptor = type.descriptorString();
        return type.isClassOrInterface() ? descriptor.substring(1, descriptor.length() - 1) : descriptor;
    }

    /** Follows the bean out of one method. */
    private final class Exits implements SlotFlow.Boundary {
        private final Visit visit;

        Exits(Visit visit) {
            this.visit = visit;
        }

        @Override
        public int call(InvokeInstruction call, List<Integer> arguments) {
            Dispatch dispatch = switch (call.opcode()) {
                case INVOKESTATIC -> Dispatch.STATIC;
                case INVOKESPECIAL -> Dispatch.EXACT;
                default -> Dispatch.VIRTUAL;
            };
            return follow(
                    dispatch,
                    call.owner().asInternalName(),
                    call.name().stringValue(),
                    call.typeSymbol(),
                    arguments,
                    visit.hold());
        }

        /** A lambda or method reference can run at any time, and so outside the current lock. */
        @Override
        public void capture(InvokeDynamicInstruction site, List<Integer> captured) {
            if (!site.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                    || !(site.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc body)) {
                return;
            }
            Dispatch dispatch = switch (body.kind()) {
                case STATIC, INTERFACE_STATIC -> Dispatch.STATIC;
                case SPECIAL, INTERFACE_SPECIAL, CONSTRUCTOR -> Dispatch.EXACT;
                default -> Dispatch.VIRTUAL;
            };
            MethodTypeDesc signature = MethodTypeDesc.ofDescriptor(body.lookupDescriptor());
            List<Integer> arguments = new ArrayList<>();
            if (body.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
                arguments.add(OTHER);
            }
            captured.forEach(value -> arguments.add(value == BEAN ? BEAN : OTHER));
            while (arguments.size() < signature.parameterCount() + (dispatch == Dispatch.STATIC ? 0 : 1)) {
                arguments.add(OTHER);
            }
            follow(dispatch, internalName(body.owner()), body.methodName(), signature, arguments, null);
        }

        private int follow(
                Dispatch dispatch,
                String owner,
                String name,
                MethodTypeDesc signature,
                List<Integer> arguments,
                @Nullable Hold hold) {
            boolean onBean = dispatch != Dispatch.STATIC && arguments.getFirst() == BEAN;
            List<Integer> parameters = arguments.subList(dispatch == Dispatch.STATIC ? 0 : 1, arguments.size());
            String descriptor = signature.descriptorString();
            LockedMethod target = onBean ? locked.get(name + descriptor) : null;
            if (target != null && (hold == null || !hold.method().covers(hold.arguments(), target, parameters))) {
                report(target, "calls it on this, which bypasses the proxy");
                return OTHER;
            }
            if (!arguments.contains(BEAN) && (returningBean.isEmpty() || isOpaque(owner))) {
                return OTHER;
            }
            Optional<MethodModel> declared =
                    onBean || !isOpaque(owner) ? files.method(owner, name, descriptor) : Optional.empty();
            boolean overridable =
                    declared.filter(method -> has(method, AccessFlag.PRIVATE)).isEmpty();
            Optional<MethodModel> callee = (onBean && dispatch == Dispatch.VIRTUAL && overridable
                            ? files.method(bean, name, descriptor)
                            : declared)
                    .filter(method -> method.code().isPresent());
            if (callee.isEmpty()) {
                for (int i = 0; i < parameters.size(); i++) {
                    if (parameters.get(i) == BEAN) {
                        escape(signature.parameterType(i), "passes this to " + shortName(owner) + "." + name);
                    }
                }
                return OTHER;
            }
            if (arguments.contains(BEAN) && !isContinuation(owner)) {
                visits.add(new Visit(callee.get(), List.copyOf(arguments), hold));
                if (!onBean && name.equals(ConstantDescs.INIT_NAME)) {
                    enterHolder(owner);
                }
            }
            // A generic method that returned the bean once does not return it for other arguments.
            boolean typed = !signature.returnType().equals(ConstantDescs.CD_Object);
            return returningBean.contains(callee.get()) && (typed || arguments.contains(BEAN)) ? BEAN : OTHER;
        }

        @Override
        public int read(FieldInstruction field) {
            return !fieldsWithBean.isEmpty() && fieldsWithBean.contains(key(field)) ? BEAN : OTHER;
        }

        @Override
        public void storeBean(FieldInstruction field) {
            String owner = field.owner().asInternalName();
            if (field.opcode() == Opcode.PUTSTATIC) {
                escape(
                        field.typeSymbol(),
                        "stores this in the static field " + field.name().stringValue());
            }
            if (!isContinuation(owner)) {
                fieldsWithBean.add(key(field));
                enterHolder(owner);
            }
        }

        private String key(FieldInstruction field) {
            String name = field.name().stringValue();
            return files.fieldOwner(field.owner().asInternalName(), name) + "." + name;
        }

        @Override
        public void returnBean() {
            returningBean.add(visit.method());
        }

        /** Code that cannot be followed is assumed to call every method of the type as which it receives the bean. */
        private void escape(ClassDesc as, String action) {
            files.hierarchy(internalName(as)).stream()
                    .flatMap(each -> each.methods().stream())
                    .filter(method -> !has(method, AccessFlag.STATIC) && !has(method, AccessFlag.PRIVATE))
                    .flatMap(method -> lockedBehind(method).stream())
                    .forEach(target -> report(target, action + ", where a call bypasses the proxy"));
        }

        /** Compares names and counts, because the bean's method has other parameter types if the interface is generic. */
        private List<LockedMethod> lockedBehind(MethodModel declared) {
            return locked.entrySet().stream()
                    .filter(each -> each.getKey().startsWith(nameOf(declared) + "("))
                    .filter(each -> Type.getArgumentCount(
                                    each.getKey().substring(nameOf(declared).length()))
                            == declared.methodTypeSymbol().parameterCount())
                    .map(Map.Entry::getValue)
                    .toList();
        }

        private void report(LockedMethod target, String action) {
            MethodModel method = visit.method();
            String place = shortName(method.parent().orElseThrow().thisClass().asInternalName()) + "." + nameOf(method);
            problems.add(target.unprotected(place + " " + action + "; inject " + type.getSimpleName()
                    + " into itself with @Lazy and use that reference, or move the method to another bean"));
        }

        private static String shortName(String internalName) {
            return ClassUtils.getShortName(internalName.replace('/', '.'));
        }
    }
}
