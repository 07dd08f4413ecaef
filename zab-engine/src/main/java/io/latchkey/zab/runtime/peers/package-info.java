/**
 * The peer wire protocol and snapshot transfer from leader to follower.
 *
 * <p>{@link PeerLinks} tracks the live links and is confined to the engine's turn. It encodes core messages into frames
 * ({@code LinkWriter}, {@link PeerCodec}) and decodes them ({@link LinkReader}). The embedder's {@link
 * io.latchkey.zab.runtime.PeerTransport} carries the bytes.
 *
 * <p>Snapshots are transferred on dedicated threads: a {@code SnapshotSender} on the leader and a {@code
 * SnapshotDownload} on the follower. The follower grants credit for consumed chunks, so no queue grows with the tree.
 * The leader holds back other messages until the tree is durable on the follower. An interrupted transfer resumes where
 * it stopped.
 *
 * <p>{@link KeepAlive} pings from the ticker thread while the engine is busy with a long turn.
 */
@NullMarked
package io.latchkey.zab.runtime.peers;

import org.jspecify.annotations.NullMarked;
