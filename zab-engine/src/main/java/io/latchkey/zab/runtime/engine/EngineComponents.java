package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.identity.IdentityGate;
import io.latchkey.zab.runtime.identity.IdentityRecorder;
import io.latchkey.zab.runtime.leader.Primary;
import io.latchkey.zab.runtime.log.LogWriter;
import io.latchkey.zab.runtime.peers.SnapshotDownloads;
import io.latchkey.zab.runtime.snapshots.SnapshotManager;
import java.util.function.LongSupplier;

/**
 * The engine's components, created at startup.
 *
 * @param startId a random value that identifies this run of the server
 * @param repairedTxns the number of lost journal transactions recovered from peers
 */
record EngineComponents(
        EngineConfig config,
        Zab zab,
        Inbox inbox,
        LogWriter log,
        PeerTransport peers,
        IdentityGate gate,
        IdentityRecorder identity,
        long startId,
        Primary primary,
        SnapshotManager snapshots,
        PastDivergences past,
        SnapshotDownloads downloads,
        LongSupplier nanoClock,
        long repairedTxns) {}
