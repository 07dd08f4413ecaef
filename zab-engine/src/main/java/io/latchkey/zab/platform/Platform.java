package io.latchkey.zab.platform;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** What differs between operating systems. This alone knows it: all others ask for an ability, not for a system. */
public enum Platform {
    /** Linux, macOS and others like them. */
    UNIX,
    WINDOWS;

    /** Characters, ends and names of devices that no file there can have, whatever is behind the first dot. */
    private static final Pattern NO_FILE_ON_WINDOWS = Pattern.compile(
            "(?i).*[\\x00-\\x1f<>:\"\\\\|?*].*|.*[. ]|(con|prn|aux|nul|conin\\$|conout\\$|(com|lpt)[1-9\u00b9\u00b2\u00b3]) *(\\..*)?",
            Pattern.DOTALL);

    /** The one whose files these are. */
    public static Platform of(Path path) {
        return path.getFileSystem().getSeparator().equals("\\") ? WINDOWS : UNIX;
    }

    /** The one that runs this program. */
    public static Platform present() {
        return of(FileSystems.getDefault().getPath(""));
    }

    /** Whether a folder can be opened, to make the names in it durable. */
    public boolean syncsFolders() {
        return this == UNIX;
    }

    /** Whether nobody can rename or delete a file while somebody else reads it. */
    public boolean keepsOpenFiles() {
        return this == WINDOWS;
    }

    /** Whether a file or folder can have that name. */
    public boolean canName(String name) {
        return this == UNIX || !NO_FILE_ON_WINDOWS.matcher(name).matches();
    }

    /** Whether there is {@code sh}, whoever has set up the machine. */
    public boolean hasShell() {
        return this == UNIX;
    }

    /** The command that runs a line as if it was typed. */
    public List<String> typed(String line) {
        // the quotes are for cmd, which takes away the outer ones alone, and for Java, which adds none then
        return this == UNIX ? List.of("/bin/sh", "-c", line) : List.of("cmd.exe", "/d", "/s", "/c", '"' + line + '"');
    }
}
