package io.latchkey.zab.runtime.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.engine.FaultyStorage;
import io.latchkey.zab.storage.AsyncDiskIo;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class LogWriterTest {
    private final FaultyStorage storage = new FaultyStorage();
    private final List<String> done = new CopyOnWriteArrayList<>();

    private LogWriter started() throws IOException {
        storage.recover();
        LogWriter writer = new LogWriter(
                "log", storage, new Inbox(1, 1 << 20, PeerTransport.none()), AsyncDiskIo.NONE, System::nanoTime);
        writer.start();
        return writer;
    }

    @Test
    void after_durable_action_runs_once_after_the_fsync() throws IOException {
        LogWriter writer = started();
        LogWriter.Write write = journal -> {
            done.add("written");
            writer.afterDurable(later -> done.add("followed, syncs: " + storage.forces));
        };
        writer.write(List.of(write), 1, 1, false);
        writer.close();
        assertThat(done).containsExactly("written", "followed, syncs: 1");
    }

    @Test
    void all_after_durable_actions_run_in_order() throws IOException {
        LogWriter writer = started();
        writer.afterDurable(journal -> done.add("first"));
        writer.afterDurable(journal -> done.add("second"));
        writer.close();
        assertThat(done).containsExactly("first", "second");
    }
}
