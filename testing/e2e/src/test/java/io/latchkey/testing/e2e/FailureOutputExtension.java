package io.latchkey.testing.e2e;

import io.latchkey.client.testing.CurrentTestClass;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** When a test fails, prints the last output of its processes, because their log files are deleted afterwards. */
public final class FailureOutputExtension
        implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    private static final int EXITED_MAX = 3;
    private static final int LINES_MAX = 12;

    /** The running and the most recently exited processes of each test class. */
    private static final Map<String, Deque<Program>> PROGRAMS = new HashMap<>();

    private static Deque<Program> programs() {
        return PROGRAMS.computeIfAbsent(String.valueOf(CurrentTestClass.name()), name -> new ArrayDeque<>());
    }

    static synchronized void remember(Program program) {
        Deque<Program> programs = programs();
        programs.remove(program); // a process that several classes share is registered again for each of their tests
        programs.addLast(program);
        long exited = programs.stream().filter(one -> !one.running()).count();
        for (Iterator<Program> all = programs.iterator(); exited > EXITED_MAX && all.hasNext(); ) {
            if (!all.next().running()) {
                all.remove();
                exited--;
            }
        }
    }

    private static synchronized void print() {
        for (Program program : programs()) {
            List<String> lines = program.lastOutput().lines().toList();
            System.out.println("---- " + program + (program.running() ? " runs" : " has ended") + ", last output:");
            lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size()).forEach(System.out::println);
        }
    }

    private static void printAndRethrow(Throwable failure) throws Throwable {
        print();
        throw failure;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        printAndRethrow(failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        printAndRethrow(failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        printAndRethrow(failure);
    }
}
