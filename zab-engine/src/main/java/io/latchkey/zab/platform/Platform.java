package io.latchkey.zab.platform;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Encapsulates operating system differences. Callers test for a capability, never for a specific system. */
public enum Platform {
    /** Linux, macOS and similar systems. */
    UNIX,
    WINDOWS;

    /** Characters, suffixes and device names (with any extension) that Windows forbids in file names. */
    private static final Pattern INVALID_WINDOWS_NAME = Pattern.compile(
            "(?i).*[\\x00-\\x1f<>:\"\\\\|?*].*|.*[. ]|(con|prn|aux|nul|conin\\$|conout\\$|(com|lpt)[1-9\u00b9\u00b2\u00b3]) *(\\..*)?",
            Pattern.DOTALL);

    /** Returns the platform of the path's file system. */
    public static Platform of(Path path) {
        return path.getFileSystem().getSeparator().equals("\\") ? WINDOWS : UNIX;
    }

    /** Returns the platform of this process. */
    public static Platform current() {
        return of(FileSystems.getDefault().getPath(""));
    }

    /** Returns whether a directory can be opened to fsync its entries. */
    public boolean supportsDirectorySync() {
        return this == UNIX;
    }

    /** Returns whether an open file cannot be renamed or deleted. */
    public boolean locksOpenFiles() {
        return this == WINDOWS;
    }

    /** Returns whether the name is valid for a file or directory. */
    public boolean isValidFileName(String name) {
        return this == UNIX || !INVALID_WINDOWS_NAME.matcher(name).matches();
    }

    /** Returns whether {@code sh} is always available. */
    public boolean hasShell() {
        return this == UNIX;
    }

    /** Returns the command that runs a line in the system shell. */
    public List<String> shellCommand(String line) {
        // cmd strips only the outer quotes, and Java adds none to an argument that is already quoted.
        return this == UNIX ? List.of("/bin/sh", "-c", line) : List.of("cmd.exe", "/d", "/s", "/c", '"' + line + '"');
    }
}
