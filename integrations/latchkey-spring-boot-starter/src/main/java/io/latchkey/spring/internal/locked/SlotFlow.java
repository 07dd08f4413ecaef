package io.latchkey.spring.internal.locked;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.NopInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Follows values through the local variables and the operand stack of one method, on all paths. A value is {@link
 * #BEAN}, {@link #OTHER}, or a non-negative number with which the caller has marked an argument.
 */
final class SlotFlow {
    /** A value that can be the bean itself, as opposed to its proxy. */
    static final int BEAN = -1;

    static final int OTHER = -2;

    /** Decides what happens to values that leave the method. Arguments include the receiver. */
    interface Boundary {
        /** Returns the result of the call. */
        int call(InvokeInstruction call, List<Integer> arguments);

        void capture(InvokeDynamicInstruction site, List<Integer> arguments);

        int read(FieldInstruction field);

        void storeBean(FieldInstruction field);

        void returnBean();
    }

    /** The state before one instruction. A long or a double takes two slots, as in the JVM. */
    private record Frame(Map<Integer, Integer> locals, List<Integer> stack) {
        Frame copy() {
            return new Frame(new HashMap<>(locals), new ArrayList<>(stack));
        }

        Frame merge(Frame other) {
            Frame merged = copy();
            other.locals.forEach((slot, value) -> merged.locals.merge(slot, value, Frame::either));
            for (int i = 0; i < stack.size(); i++) {
                merged.stack.set(i, either(stack.get(i), other.stack.get(i)));
            }
            return merged;
        }

        private static int either(int one, int other) {
            return one == other ? one : one == BEAN || other == BEAN ? BEAN : OTHER;
        }

        void push(int value, TypeKind type) {
            stack.addAll(Collections.nCopies(type.slotSize(), value));
        }

        int pop(TypeKind type) {
            int value = stack.getLast();
            replace(type.slotSize(), TypeKind.VOID);
            return value;
        }

        /** Replaces operands with an unknown result. */
        void replace(int slots, TypeKind result) {
            stack.subList(stack.size() - slots, stack.size()).clear();
            push(OTHER, result);
        }

        void duplicate(int slots, int below) {
            stack.addAll(stack.size() - slots - below, List.copyOf(stack.subList(stack.size() - slots, stack.size())));
        }

        List<Integer> popArguments(MethodTypeDesc type, boolean hasReceiver) {
            List<Integer> arguments = new ArrayList<>();
            for (ClassDesc parameter : type.parameterList().reversed()) {
                arguments.addFirst(pop(TypeKind.from(parameter)));
            }
            if (hasReceiver) {
                arguments.addFirst(pop(TypeKind.REFERENCE));
            }
            return arguments;
        }
    }

    private final List<CodeElement> code;
    private final Boundary boundary;
    private final Map<Label, Integer> positions = new HashMap<>();
    private final Map<Integer, Frame> frames = new HashMap<>();
    private final Deque<Integer> changed = new ArrayDeque<>();

    private SlotFlow(CodeModel body, Boundary boundary) {
        this.code = body.elementList();
        this.boundary = boundary;
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i) instanceof LabelTarget target) {
                positions.put(target.label(), i);
            }
        }
    }

    /** @param arguments the values of the parameters, after that of the receiver unless the method is static */
    static void follow(CodeModel body, MethodTypeDesc type, List<Integer> arguments, Boundary boundary) {
        Map<Integer, Integer> locals = new HashMap<>();
        int receivers = arguments.size() - type.parameterCount();
        for (int i = 0, slot = 0; i < arguments.size(); i++) {
            locals.put(slot, arguments.get(i));
            slot += i < receivers
                    ? 1
                    : TypeKind.from(type.parameterType(i - receivers)).slotSize();
        }
        new SlotFlow(body, boundary).run(new Frame(locals, List.of()), body.exceptionHandlers());
    }

    private void run(Frame start, List<ExceptionCatch> handlers) {
        reach(0, start);
        while (!changed.isEmpty()) {
            int position = changed.pop();
            Frame frame = Objects.requireNonNull(frames.get(position)).copy();
            for (ExceptionCatch handler : handlers) {
                if (position >= positionOf(handler.tryStart()) && position < positionOf(handler.tryEnd())) {
                    jump(handler.handler(), new Frame(frame.locals(), List.of(OTHER)));
                }
            }
            if (!(code.get(position) instanceof Instruction instruction) || execute(instruction, frame)) {
                reach(position + 1, frame);
            }
        }
    }

    private int positionOf(Label label) {
        return positions.getOrDefault(label, code.size());
    }

    private void jump(Label target, Frame frame) {
        reach(positionOf(target), frame);
    }

    private void reach(int position, Frame frame) {
        Frame before = frames.get(position);
        Frame after = before == null ? frame.copy() : before.merge(frame);
        if (position < code.size() && !after.equals(before)) {
            frames.put(position, after);
            changed.push(position);
        }
    }

    /** Returns whether the next instruction follows. */
    private boolean execute(Instruction instruction, Frame frame) {
        Opcode opcode = instruction.opcode();
        switch (instruction) {
            case LoadInstruction load -> frame.push(frame.locals().getOrDefault(load.slot(), OTHER), load.typeKind());
            case StoreInstruction store -> frame.locals().put(store.slot(), frame.pop(store.typeKind()));
            case IncrementInstruction increment -> frame.locals().put(increment.slot(), OTHER);
            case StackInstruction _ -> shuffle(opcode, frame);
            case FieldInstruction field -> access(field, frame);
            case InvokeInstruction call -> {
                List<Integer> arguments = frame.popArguments(call.typeSymbol(), opcode != Opcode.INVOKESTATIC);
                frame.push(
                        boundary.call(call, arguments),
                        TypeKind.from(call.typeSymbol().returnType()));
            }
            case InvokeDynamicInstruction site -> {
                boundary.capture(site, frame.popArguments(site.typeSymbol(), false));
                frame.push(OTHER, TypeKind.from(site.typeSymbol().returnType()));
            }
            case TypeCheckInstruction _ when opcode == Opcode.CHECKCAST -> {}
            case NopInstruction _ -> {}
            case TypeCheckInstruction _, NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ ->
                frame.replace(1, TypeKind.REFERENCE);
            case NewMultiArrayInstruction array -> frame.replace(array.dimensions(), TypeKind.REFERENCE);
            case NewObjectInstruction _ -> frame.replace(0, TypeKind.REFERENCE);
            case ConstantInstruction constant -> frame.replace(0, constant.typeKind());
            case ConvertInstruction convert -> frame.replace(convert.fromType().slotSize(), convert.toType());
            case ArrayLoadInstruction load -> frame.replace(2, load.typeKind());
            case ArrayStoreInstruction store ->
                frame.replace(2 + store.typeKind().slotSize(), TypeKind.VOID);
            case MonitorInstruction _ -> frame.replace(1, TypeKind.VOID);
            case OperatorInstruction operator -> calculate(operator, frame);
            case BranchInstruction branch -> {
                boolean always = opcode == Opcode.GOTO || opcode == Opcode.GOTO_W;
                frame.replace(always ? 0 : opcode.name().contains("CMP") ? 2 : 1, TypeKind.VOID);
                jump(branch.target(), frame);
                return !always;
            }
            case TableSwitchInstruction table -> {
                select(table.cases(), table.defaultTarget(), frame);
                return false;
            }
            case LookupSwitchInstruction lookup -> {
                select(lookup.cases(), lookup.defaultTarget(), frame);
                return false;
            }
            case ReturnInstruction _
            when opcode == Opcode.ARETURN && frame.stack().getLast() == BEAN -> {
                boundary.returnBean();
                return false;
            }
            default -> { // Other returns, throws, and the subroutines of class files before Java 6.
                return false;
            }
        }
        return true;
    }

    private void select(List<SwitchCase> cases, Label otherwise, Frame frame) {
        frame.replace(1, TypeKind.VOID);
        cases.forEach(each -> jump(each.target(), frame));
        jump(otherwise, frame);
    }

    private void access(FieldInstruction field, Frame frame) {
        TypeKind type = TypeKind.from(field.typeSymbol());
        Opcode opcode = field.opcode();
        boolean reads = opcode == Opcode.GETFIELD || opcode == Opcode.GETSTATIC;
        if (!reads && frame.pop(type) == BEAN) {
            boundary.storeBean(field);
        }
        frame.replace(opcode == Opcode.GETFIELD || opcode == Opcode.PUTFIELD ? 1 : 0, TypeKind.VOID);
        if (reads) {
            frame.push(type == TypeKind.REFERENCE ? boundary.read(field) : OTHER, type);
        }
    }

    private static void calculate(OperatorInstruction operator, Frame frame) {
        TypeKind type = operator.typeKind();
        switch (operator.opcode()) {
            case ARRAYLENGTH -> frame.replace(1, TypeKind.INT);
            case INEG, LNEG, FNEG, DNEG -> frame.replace(type.slotSize(), type);
            case LSHL, LSHR, LUSHR -> frame.replace(3, type);
            case FCMPL, FCMPG -> frame.replace(2, TypeKind.INT);
            case LCMP, DCMPL, DCMPG -> frame.replace(4, TypeKind.INT);
            default -> frame.replace(2 * type.slotSize(), type);
        }
    }

    private static void shuffle(Opcode opcode, Frame frame) {
        switch (opcode) {
            case POP -> frame.replace(1, TypeKind.VOID);
            case POP2 -> frame.replace(2, TypeKind.VOID);
            case DUP -> frame.duplicate(1, 0);
            case DUP_X1 -> frame.duplicate(1, 1);
            case DUP_X2 -> frame.duplicate(1, 2);
            case DUP2 -> frame.duplicate(2, 0);
            case DUP2_X1 -> frame.duplicate(2, 1);
            case DUP2_X2 -> frame.duplicate(2, 2);
            default ->
                Collections.swap(
                        frame.stack(), frame.stack().size() - 1, frame.stack().size() - 2);
        }
    }
}
