package io.latchkey.zab.runtime;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission;

/**
 * Decides which ceiling applies to a request, and whose it is. The leader calls it on the engine thread, and only while
 * the cluster is full. Must be a pure function of its arguments.
 */
public interface WriteClassifier {
    WriteClassifier ALL_DATA = (submission, before, applied) -> WritePriority.DATA;

    /** @param applied the result of the request, including what write rules add */
    WritePriority classify(Submission submission, DataTree before, DataTree.Applied applied);

    /** Returns a name that the requests of one credential share. */
    default String credentialOf(Submission submission, DataTree before) {
        return "";
    }
}
