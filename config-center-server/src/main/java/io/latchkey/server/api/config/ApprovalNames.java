package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Who drafted and approved a change, or overrode its controls. */
public record ApprovalNames(
        @JsonField(omitEmpty = true) List<String> draftedBy,
        @JsonField(omitEmpty = true) List<String> approvedBy,
        @JsonField(omitEmpty = true) String overriddenBy,
        @Nullable Boolean reviewBypassed) {}
