/**
 * What a server starts from, and how it gets back what its journal has lost.
 *
 * <p>A server that starts reads its journal and its newest snapshot ({@link RecoveredState}). Mostly that is all, and
 * takes place on the thread that called {@code start}.
 *
 * <p><b>A journal with a hole.</b> A disk may lose records that it had confirmed. ZAB must never see such a history:
 * this server has acknowledged these proposals, and a quorum may rest on that. It could start with an empty disk, but
 * then it has no vote until a leader readmits it, and if two of three servers do so, nobody can lead. So the server
 * gets the proposals back before it takes part in anything:
 * <ol>
 *   <li>{@code storage.JournalLossAnalyzer} finds out which proposals are missing. Records are numbered, so their count is
 *       certain; if the history goes on behind them without a gap, their zxids are certain too. {@code Storage.recover}
 *       then throws {@code MissingProposalsException}.
 *   <li>{@link PeerRepair} listens to the links in place of an engine, and asks each server for what is missing
 *       ({@link ProposalFetcher}). All others answer, whether they serve or not ({@link ProposalFetchHandler}), and so does
 *       one that repairs its own journal at the same time.
 *   <li>{@code Storage.repair} writes the damaged segments anew ({@code storage.JournalRepair},
 *       {@code storage.SegmentRepair}). Each new file is durable before it replaces the old one.
 *   <li>The server recovers again, and starts its engine. {@code PeerRepair.handOver} gives the links to it, each as a
 *       new one, so that the other servers say again what nobody heard.
 * </ol>
 *
 * <p>Any copy of a proposal will do, committed or not: an epoch has one leader, and it gives each zxid to one proposal.
 * What is committed is then found out by discovery, as always.
 *
 * <p><b>When it can't be repaired.</b> If the lost records may have held the server's promises, or if all others lack
 * the proposals and serve without this server, {@code Storage.setAside} moves all data away and the server starts with
 * an empty disk, without a vote until the leader readmits it. If the others don't serve, the server waits for them, and
 * says so.
 *
 * <p>The repair has a thread of its own, which ends when the engine's begins.
 */
@NullMarked
package io.latchkey.zab.runtime.recovery;

import org.jspecify.annotations.NullMarked;
