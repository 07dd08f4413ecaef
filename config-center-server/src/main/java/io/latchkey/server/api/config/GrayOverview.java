package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import java.util.List;

/** A gray release without its values. It lists only the first keys; {@code changed} gives the total. */
public record GrayOverview(
        String namespace,
        int number,
        Audience audience,
        int priority,
        int changed,
        List<String> keys,
        @JsonField(omitEmpty = true) int rollout,
        String author,
        String comment,
        long timeMs) {}
