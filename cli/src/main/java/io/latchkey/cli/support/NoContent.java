package io.latchkey.cli.support;

/** The type of a response that has no body, or whose body the command does not need. */
public record NoContent() {}
