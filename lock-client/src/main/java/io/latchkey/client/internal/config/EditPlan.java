package io.latchkey.client.internal.config;

import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plans the znode operations of edits whose conditions hold in the given {@link KeyNodes}. */
final class EditPlan {
    static final int ANY_VERSION = -1;

    /** The reason for an operation, which determines what its failure means. */
    enum Purpose {
        GUARD,
        CONDITION,
        PARENT,
        CREATE,
        UPDATE,
        DELETE,
        /** Follows a deletion, and fails if the znode never had a value. */
        HAD_VALUE
    }

    /** One operation of the transaction. */
    record Step(Purpose purpose, KeyEdit edit, ZkRequest<?> request) {}

    private final KeyNodes nodes;
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> created = new HashSet<>();
    /** A deleted key at one of these paths loses its value, but remains as a folder. */
    private final Set<String> folders;

    private EditPlan(KeyNodes nodes, Set<String> folders) {
        this.nodes = nodes;
        this.folders = new HashSet<>(folders);
    }

    /**
     * Returns a mutable list, which is empty if there is nothing to change.
     *
     * @param folders further paths that are known to have children
     */
    static List<Step> of(List<KeyEdit> edits, KeyNodes nodes, Set<String> folders) {
        EditPlan plan = new EditPlan(nodes, folders);
        edits.forEach(plan::check);
        edits.stream().filter(edit -> !edit.deletes()).forEach(plan::put);
        edits.stream().filter(KeyEdit::deletes).forEach(plan::delete);
        return plan.steps;
    }

    /** A missing key needs no check, because its creation fails if it exists. */
    private void check(KeyEdit edit) {
        if (!(edit.condition() instanceof KeyCondition.Any) && nodes.exists(edit.key())) {
            steps.add(new Step(Purpose.CONDITION, edit, nodes.checkUnchanged(edit.key())));
        }
    }

    /** The parents are in the key's transaction, because only an administrator may create an empty namespace. */
    private void put(KeyEdit edit) {
        for (String parent : edit.key().parents()) {
            folders.add(parent);
            if (nodes.isMissingParent(parent) && created.add(parent)) {
                steps.add(new Step(
                        Purpose.PARENT, edit, ZkRequest.createNode(parent, null, ZkRequest.NodeMode.PERSISTENT)));
            }
        }
        String path = edit.key().path();
        if (!nodes.exists(edit.key()) && created.add(path)) {
            steps.add(new Step(
                    Purpose.CREATE, edit, ZkRequest.createNode(path, edit.data(), ZkRequest.NodeMode.PERSISTENT)));
        } else {
            steps.add(new Step(Purpose.UPDATE, edit, ZkRequest.writeNode(path, edit.data(), ANY_VERSION)));
        }
    }

    private void delete(KeyEdit edit) {
        String path = edit.key().path();
        if (!nodes.hasValue(edit.key())) {
            return;
        }
        if (folders.contains(path) || nodes.hasChildren(edit.key())) {
            steps.add(new Step(Purpose.UPDATE, edit, ZkRequest.writeNode(path, null, ANY_VERSION)));
        } else {
            steps.add(new Step(Purpose.DELETE, edit, ZkRequest.deleteNode(path, ANY_VERSION)));
        }
    }
}
