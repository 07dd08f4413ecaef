package io.latchkey.server.settings;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/** Describes file errors, for which Java often reports only the file name. */
public final class IoErrorMessages {
    private IoErrorMessages() {}

    /** Returns the reason, to follow the file name and a colon. */
    public static String describe(IOException e) {
        return switch (e) {
            case NoSuchFileException _ -> "file not found";
            case AccessDeniedException _ -> "permission denied";
            case CharacterCodingException _ -> "the file is not valid UTF-8";
            default -> e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        };
    }
}
