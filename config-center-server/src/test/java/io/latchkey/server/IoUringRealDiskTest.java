package io.latchkey.server;

import io.latchkey.zab.disk.LoadedServer;
import io.latchkey.zab.disk.RealDiskTest;

/** The same ends, while event loops write to the journal by io_uring. */
class IoUringRealDiskTest extends RealDiskTest {
    @Override
    protected Class<? extends LoadedServer> server() {
        return LoadedEventLoopServer.class;
    }
}
