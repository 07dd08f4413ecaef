package io.latchkey.zab.runtime;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission;

/**
 * Decides which part of the reserve a request may use. The leader calls it on the engine thread, and only for a request
 * that would exceed the data limit. Must be a pure function of its arguments.
 */
public interface WriteClassifier {
    /** Grants no request a part of the reserve. */
    WriteClassifier NO_RESERVE = (submission, before, applied, bytesMax) -> WritePriority.DATA;

    /**
     * @param applied the result of the request, including what write rules add
     * @param bytesMax the data limit
     */
    WritePriority classify(Submission submission, DataTree before, DataTree.Applied applied, long bytesMax);
}
