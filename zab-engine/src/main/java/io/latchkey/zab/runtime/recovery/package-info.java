/**
 * Startup recovery and journal repair.
 *
 * <p>At startup, a server reads its journal and newest snapshot ({@link RecoveredState}) on the thread that called
 * {@code start}. Usually nothing more is needed.
 *
 * <p><b>A journal with a gap.</b> A disk may lose records that it had confirmed. ZAB must never see such a history,
 * because this server acknowledged those proposals and a quorum may depend on that. The server could start with an
 * empty disk, but it then cannot vote until a leader readmits it, and if two of three servers do so, no leader can be
 * elected. It therefore recovers the proposals before it participates:
 * <ol>
 *   <li>{@code storage.JournalLossAnalyzer} determines which proposals are missing. Records are numbered, so their
 *       count is known. If the history continues after them without a gap, so are their zxids. {@code Storage.recover}
 *       then throws {@code MissingProposalsException}.
 *   <li>{@link PeerRepair} listens to the links instead of an engine, and requests the missing proposals from each
 *       server ({@link ProposalFetcher}). Every peer responds ({@link ProposalFetchHandler}), even if it is not serving
 *       or is repairing its own journal.
 *   <li>{@code Storage.repair} rewrites the corrupt segments ({@code storage.JournalRepair}, {@code
 *       storage.SegmentRepair}). Each new file is durable before it replaces the old one.
 *   <li>The server recovers again and starts its engine. {@code PeerRepair.handOver} passes each link to it as a new
 *       one, so that the peers resend the ignored messages.
 * </ol>
 *
 * <p>Any copy of a proposal is valid, committed or not: an epoch has one leader, which assigns each zxid once.
 * Discovery then determines what is committed, as usual.
 *
 * <p><b>Unrepairable data.</b> If the lost records may have held the server's promises, or all peers lack the proposals
 * and are serving without this server, {@code Storage.setAside} quarantines the data. The server starts with an empty
 * disk and cannot vote until the leader readmits it. If the peers are not serving, the server waits for them and
 * reports this.
 *
 * <p>The repair runs on a dedicated thread, which exits when the engine thread starts.
 */
@NullMarked
package io.latchkey.zab.runtime.recovery;

import org.jspecify.annotations.NullMarked;
