package io.latchkey.zab.tree;

/**
 * The usage of the subtree of a node with a quota.
 *
 * @param nodes the node count, including that node
 * @param bytes the total data size
 */
public record QuotaUse(long nodes, long bytes) {}
