package io.latchkey.server.api.access;

import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param next the {@code before} parameter for the next page */
@Message(response = "listAuditRecords")
public record AuditList(List<AuditEntry> records, @Nullable String next) {}
