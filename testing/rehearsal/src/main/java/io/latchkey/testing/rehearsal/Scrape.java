package io.latchkey.testing.rehearsal;

import java.util.Map;

/**
 * The metrics of all servers at one time.
 *
 * @param time nanoseconds since the start of the run
 * @param servers the value of each series, by server ID; a server that is not listening is absent, and one that returned
 *     an error has no series
 */
record Scrape(long time, Map<Integer, Map<String, Double>> servers) {}
