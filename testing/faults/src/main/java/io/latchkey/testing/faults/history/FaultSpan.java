package io.latchkey.testing.faults.history;

import java.util.List;

/**
 * An injected fault, from its injection until its repair began.
 *
 * @param kind kill, pause, partition or power
 * @param servers the servers that were targeted
 */
public record FaultSpan(String fault, String kind, List<Integer> servers, String detail, long start, long end)
        implements Entry {}
