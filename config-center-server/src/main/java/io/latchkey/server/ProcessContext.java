package io.latchkey.server;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The process that a command runs in, as far as commands need to know it; {@code Main} alone asks the platform.
 *
 * @param environment all variables
 * @param userName the user who started the process; empty if the system has no name for this user, as in some
 *                 containers
 * @param workingDirectory where relative paths start
 * @param relaunch supplies the command that starts this program as another process, without the program's arguments.
 *                 It is computed on demand, because that slows down startup
 * @param onShutdown runs an action before the process exits, normally or on a signal; the process waits for it
 */
public record ProcessContext(
        Map<String, String> environment,
        String userName,
        Path workingDirectory,
        InputStream stdin,
        Supplier<List<String>> relaunch,
        Consumer<Runnable> onShutdown) {}
