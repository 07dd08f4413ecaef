package io.latchkey.server.api.config;

import java.util.List;

/** The gray releases that were active at a point in time, and whether the history still covers it. */
public record ActiveGray(List<GrayOverview> activeGray, boolean activeGrayComplete) {}
