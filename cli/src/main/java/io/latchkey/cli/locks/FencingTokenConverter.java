package io.latchkey.cli.locks;

import io.latchkey.protocol.FencingTokenText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an option's fencing token, in decimal or as the Java client prints it. */
final class FencingTokenConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            return FencingTokenText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
