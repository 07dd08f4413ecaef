package io.latchkey.server;

import io.latchkey.zab.disk.LoadedServer;
import io.latchkey.zab.disk.RealDiskTest;

/** Runs the disk failure tests while event loops write the journal with io_uring. */
class IoUringRealDiskTest extends RealDiskTest {
    @Override
    protected Class<? extends LoadedServer> server() {
        return LoadedEventLoopServer.class;
    }
}
