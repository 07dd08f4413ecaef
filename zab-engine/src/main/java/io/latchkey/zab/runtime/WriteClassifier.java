package io.latchkey.zab.runtime;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission;

/**
 * Decides which ceiling applies to a request. The leader calls it on the engine thread, and only for a request that
 * would exceed the data limit. Must be a pure function of its arguments.
 */
public interface WriteClassifier {
    WriteClassifier ALL_DATA = (submission, before, applied) -> WritePriority.DATA;

    /** @param applied the result of the request, including what write rules add */
    WritePriority classify(Submission submission, DataTree before, DataTree.Applied applied);
}
