package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.DataTree.Applied;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns requests into transactions on the leader, against the speculative tree (committed plus proposed). */
public final class Preparer {
    private final List<WriteRule> rules;

    /**
     * A transaction to propose, and its effects once committed. {@code applied.tree()} is the next speculative tree.
     */
    public record Prepared(TxnRecord txn, Applied applied) {}

    /** @param rules applied in order to each successful operation */
    public Preparer(List<WriteRule> rules) {
        this.rules = List.copyOf(rules);
    }

    /**
     * Never refuses: a request that can't be done becomes a {@link Txn.Failed}.
     *
     * @param zxid the one that the proposal will get, above that of {@code speculativeTree}
     * @param timeMs the leader's clock
     * @throws InconsistentStateException if {@code zxid} is not above, or if a rule adds what does not fit the tree: both are bugs
     */
    public Prepared prepare(
            DataTree speculativeTree,
            long zxid,
            int originServer,
            long originNumber,
            long timeMs,
            Submission submission) {
        TreeEdit edit = TreeEdit.next(speculativeTree, zxid, timeMs);
        WriteRule.Context context =
                new WriteRule.Context(zxid, timeMs, submission.sessionId(), submission.caller(), submission.note());
        Decision decision = new Preparation(speculativeTree, edit, rules, submission, context).decide();
        if (decision.txn() instanceof Txn.Failed) {
            // Part of a multi may already be applied, so restart from the speculative tree.
            edit = TreeEdit.next(speculativeTree, zxid, timeMs);
            decision = new Decision(decision.txn(), edit.apply(decision.txn()));
        }
        DataTree tree = edit.tree();
        TxnRecord record = new TxnRecord(
                originServer, originNumber, submission.sessionId(), timeMs, tree.digest(), decision.txn());
        return new Prepared(record, new Applied(tree, decision.result(), edit.changes()));
    }

    /** A transaction and its result. The result of a {@link Txn.Failed} is not computed yet. */
    record Decision(Txn txn, Result result) {
        static Decision failed(ErrorCode reason) {
            return new Decision(new Txn.Failed(reason, List.of()), new Result.Failed(reason));
        }
    }

    /** Prepares one submission: authorization, sessions, the operations of a multi in order, and additions by rules. */
    private static final class Preparation {
        /** Under this path, rules also apply to deletions caused by closing a session. */
        private static final String CONFIG = "/config";

        /** The limit for the total length of the ephemeral paths listed in a session close. */
        private static final int LISTED_PATH_CHARS_MAX = 1 << 16;

        private final DataTree speculativeTree;
        private final TreeEdit edit;
        private final List<WriteRule> rules;
        private final Submission submission;
        private final WriteRule.Context context;
        private final OpPreparer ops;

        Preparation(
                DataTree speculativeTree,
                TreeEdit edit,
                List<WriteRule> rules,
                Submission submission,
                WriteRule.Context context) {
            this.speculativeTree = speculativeTree;
            this.edit = edit;
            this.rules = rules;
            this.submission = submission;
            this.context = context;
            this.ops = new OpPreparer(edit, submission.caller(), submission.sessionId());
        }

        Decision decide() {
            Decision decision = decideAlone();
            if (rules.isEmpty() || decision.txn() instanceof Txn.Failed || decision.txn() instanceof Txn.Noop) {
                return decision;
            }
            Decision whole = withFinalAdditions(decision);
            ErrorCode rejection = endsSession() ? null : refusalOfAll();
            return rejection == null ? whole : Decision.failed(rejection);
        }

        private boolean endsSession() {
            return submission.request() instanceof Request.CloseSession
                    || submission.request() instanceof Request.ExpireSession;
        }

        private @Nullable ErrorCode refusalOfAll() {
            DataTree after = edit.tree();
            List<Change> changes = edit.changesSoFar();
            for (WriteRule rule : rules) {
                ErrorCode rejection = rule.validateRequest(speculativeTree, after, changes, context);
                if (rejection != null) {
                    return rejection;
                }
            }
            return null;
        }

        private Decision withFinalAdditions(Decision decision) {
            Supplier<DataTree> after = edit::tree;
            List<Change> changes = edit.changesSoFar();
            List<Txn> more = List.of();
            for (WriteRule rule : rules) {
                more = concat(more, rule.finalTxns(speculativeTree, after, changes, context));
            }
            if (more.isEmpty()) {
                return decision;
            }
            more.forEach(edit::apply);
            return new Decision(extendedBy(decision.txn(), more), decision.result());
        }

        /**
         * Appends transactions to another. For a multi they are attached to its last operation, because wrapping it
         * would nest deeper than the transaction format allows.
         */
        private static Txn extendedBy(Txn txn, List<Txn> more) {
            if (txn instanceof Txn.Extended t) {
                List<Txn> also = new ArrayList<>(t.also());
                also.addAll(more);
                return new Txn.Extended(t.main(), List.copyOf(also));
            } else if (txn instanceof Txn.Multi t) {
                List<Txn> ops = new ArrayList<>(t.ops());
                int last = ops.size() - 1;
                while (last > 0 && ops.get(last) instanceof Txn.Multi) { // As produced by instead().
                    last--;
                }
                ops.set(last, extendedBy(ops.get(last), more));
                return new Txn.Multi(List.copyOf(ops));
            }
            return new Txn.Extended(txn, List.copyOf(more));
        }

        private Decision decideAlone() {
            ErrorCode problem = sessionProblem();
            if (problem != null) {
                return Decision.failed(problem);
            }
            Request request = submission.request();
            return switch (request) {
                case Request.Multi r -> multi(r);
                case Request.Acquire r -> acquire(r);
                case Request.TakePermits r -> takePermits(r);
                case Request.OpenSession r -> openSession(r);
                case Request.AttachSession r -> attachSession(r);
                case Request.CloseSession r -> closeSession(r.id(), false);
                case Request.ExpireSession r -> closeSession(r.id(), true);
                case Request.Refused r -> Decision.failed(r.why());
                case Request.StoreMembers r -> storeMembers(r);
                case Request.OfNode _,
                        Request.Sync _,
                        Request.Reconfigure _,
                        Request.TransferLeadership _,
                        Request.ReapContainer _ -> single(request);
            };
        }

        private Decision single(Request request) {
            Decision decision = op(request);
            ErrorCode rejection = decision.txn() instanceof Txn.Failed ? null : checkResult(request);
            return rejection == null ? decision : Decision.failed(rejection);
        }

        /** The server that received the request has already authorized it. */
        private Decision storeMembers(Request.StoreMembers r) {
            Txn members = put(Request.StoreMembers.PATH, r.members());
            byte[] text = r.zooKeeperText();
            if (text == null) {
                return applied(members);
            }
            Txn main = put(Request.StoreMembers.ZOOKEEPER_PATH, text);
            Result result = edit.apply(main);
            edit.apply(members);
            return new Decision(new Txn.Extended(main, List.of(members)), result);
        }

        private Txn put(String path, byte[] data) {
            ZNode node = speculativeTree.node(path);
            return node == null
                    ? new Txn.Create(path, data, SystemNodes.READ_ONLY, NodeKind.PERSISTENT, 0)
                    : new Txn.SetData(path, data, node.stat().version() + 1);
        }

        private @Nullable ErrorCode sessionProblem() {
            if (submission.sessionId() == 0) {
                return null;
            }
            Session session = speculativeTree.session(submission.sessionId());
            if (session == null) {
                return ErrorCode.SESSION_EXPIRED;
            }
            return session.attachment() == submission.attachment() ? null : ErrorCode.SESSION_MOVED;
        }

        private Decision op(Request request) {
            ErrorCode problem = ban(request);
            if (problem != null) {
                return Decision.failed(problem);
            }
            Txn txn = prepareWithAclRules(request);
            problem = txn instanceof Txn.Failed f ? f.why() : rejection(txn);
            if (problem != null) {
                return Decision.failed(problem);
            }
            if (txn instanceof Txn.Create create && edit.node(create.path()) != null) {
                return replaceUnusedNode(create);
            }
            Txn pause = LockPause.entryBefore(edit, request);
            return extended(txn, pause == null ? Tombstones.atRelease(edit, request, context) : List.of(pause));
        }

        private Txn prepareWithAclRules(Request request) {
            Txn txn = ops.prepare(request);
            if (txn instanceof Txn.Failed failed
                    && failed.why() == ErrorCode.NO_AUTH
                    && request instanceof Request.OfNode op
                    && !SystemNodes.isReserved(op.path())
                    && rules.stream().anyMatch(rule -> rule.overridesAcl(edit.treeSoFar(), op, context))) {
                Caller trusted = new Caller(
                        submission.caller().ids(), true, submission.caller().metadata());
                return new OpPreparer(edit, trusted, submission.sessionId()).prepare(request);
            } else if (txn instanceof Txn.Create create
                    && create.kind().allowsChildren()
                    && !create.acl().equals(Acl.OPEN)
                    && rules.stream().anyMatch(rule -> rule.requiresOpenAcl(edit.treeSoFar(), create, context))) {
                long ttlMs = TimeToLive.of(create.acl());
                List<Acl> open = ttlMs == 0 ? Acl.OPEN : TimeToLive.with(Acl.OPEN, ttlMs);
                return new Txn.Create(create.path(), create.data(), open, create.kind(), 0);
            }
            return txn;
        }

        /** Replaces an {@link HiddenDefaultNodes} node, using only operations that all versions support. */
        private Decision replaceUnusedNode(Txn.Create create) {
            Txn.Delete delete = new Txn.Delete(create.path());
            Result deleted = edit.apply(delete);
            Decision created = extended(create, List.of());
            return new Decision(
                    new Txn.Multi(List.of(delete, created.txn())),
                    new Result.Multi(List.of(deleted, created.result())));
        }

        private @Nullable ErrorCode ban(Request op) {
            return first((rule, tree) -> rule.authorize(tree, op, context));
        }

        private @Nullable ErrorCode rejection(Txn op) {
            return op instanceof Txn.Noop ? null : first((rule, tree) -> rule.validateOp(tree, op, context));
        }

        /** Checks the final result against the rules. Call only after the request's last operation. */
        private @Nullable ErrorCode checkResult(Request op) {
            return op instanceof Request.Create create
                    ? first((rule, tree) -> rule.authorizeResult(tree, create, context))
                    : null;
        }

        private @Nullable ErrorCode first(BiFunction<WriteRule, DataTree, @Nullable ErrorCode> question) {
            if (rules.isEmpty()) {
                return null;
            }
            DataTree tree = edit.treeSoFar();
            for (WriteRule rule : rules) {
                ErrorCode rejection = question.apply(rule, tree);
                if (rejection != null) {
                    return rejection;
                }
            }
            return null;
        }

        /** @param blockers the creation of queue entries that block the lock without a client */
        private Decision extended(Txn op, List<Txn> blockers) {
            List<Txn> also = op instanceof Txn.Noop ? List.of() : concat(applyRules(edit, op), blockers);
            Result result = edit.apply(op);
            also.forEach(edit::apply);
            return new Decision(also.isEmpty() ? op : new Txn.Extended(op, also), result);
        }

        private List<Txn> applyRules(TreeEdit before, Txn op) {
            if (rules.isEmpty()) {
                return List.of();
            }
            DataTree tree = before.treeSoFar();
            List<Txn> also = List.of();
            for (WriteRule rule : rules) {
                also = concat(also, rule.additionalTxns(tree, op, context));
            }
            return also;
        }

        /** Concatenates two lists, both of which are almost always empty. */
        private static List<Txn> concat(List<Txn> first, List<Txn> then) {
            if (then.isEmpty()) {
                return first;
            }
            List<Txn> both = new ArrayList<>(first);
            both.addAll(then);
            return List.copyOf(both);
        }

        private Decision multi(Request.Multi multi) {
            List<Request> ops = multi.ops();
            List<Txn> txns = new ArrayList<>(ops.size());
            List<Result> results = new ArrayList<>(ops.size());
            for (Request request : ops) {
                Decision d =
                        OpPreparer.mayBeInMulti(request) ? op(request) : Decision.failed(ErrorCode.MARSHALLING_ERROR);
                if (d.txn() instanceof Txn.Failed f) {
                    return multiFailed(ops.size(), txns.size(), f.why());
                }
                txns.add(d.txn());
                results.add(d.result());
            }
            for (int i = 0; i < ops.size(); i++) {
                ErrorCode rejection = checkResult(ops.get(i));
                if (rejection != null) {
                    return multiFailed(ops.size(), i, rejection);
                }
            }
            return new Decision(new Txn.Multi(List.copyOf(txns)), new Result.Multi(List.copyOf(results)));
        }

        /** Creates the entries atomically, like a multi. Each is prepared like any other create. */
        private Decision acquire(Request.Acquire r) {
            LockAcquirePlan acquisition = new LockAcquirePlan(speculativeTree, submission.sessionId(), r);
            ErrorCode problem = acquisition.validate();
            if (problem != null) {
                return Decision.failed(problem);
            }
            if (acquisition.isAlreadyApplied()) {
                return applied(new Txn.Noop());
            }
            List<Decision> done = new ArrayList<>();
            for (Request.NewEntry entry : r.entries()) {
                problem = problem == null ? addContainers(done, acquisition, entry) : problem;
            }
            for (Request.NewEntry entry : r.entries()) {
                problem = problem == null ? add(done, acquisition.createEntry(entry)) : problem;
            }
            if (problem == null && r.onlyIfFree() && !acquisition.isImmediatelyGrantable()) {
                problem = ErrorCode.NOT_EMPTY;
            }
            return prepareAtomically(done, problem);
        }

        /** Creates the permits, or a queue entry if they are not available. */
        private Decision takePermits(Request.TakePermits r) {
            Permits permits = Permits.ofQueue(r.entry().queue());
            LockAcquirePlan acquisition = new LockAcquirePlan(
                    speculativeTree,
                    submission.sessionId(),
                    new Request.Acquire(List.of(r.entry()), r.acl(), false, r.retried()));
            ErrorCode problem = acquisition.validate();
            boolean sound = permits != null
                    && Permits.isEntryPrefix(r.entry().prefix())
                    && r.count() >= 1
                    && r.count() <= Permits.COUNT_MAX
                    && r.initialMax() >= 0;
            if (problem != null || permits == null || !sound) {
                return Decision.failed(ErrorCode.BAD_ARGUMENTS);
            }
            if (r.retried()
                    && (acquisition.isAlreadyApplied()
                            || !r.findHeld(speculativeTree, submission.sessionId())
                                    .isEmpty())) {
                return applied(new Txn.Noop());
            }
            ErrorCode rejection = ban(acquisition.createEntry(r.entry()));
            if (rejection != null) {
                return Decision.failed(rejection); // Do not reveal whether they are available.
            }
            boolean free = permits.isAvailable(speculativeTree, r.count(), r.initialMax());
            if (!free && r.onlyIfFree()) {
                return Decision.failed(ErrorCode.NOT_EMPTY);
            }
            Request.NewEntry entry = r.entry();
            if (free) {
                String prefix = EntryName.permitPrefix(entry.prefix());
                entry = new Request.NewEntry(permits.leases(), entry.containers(), prefix, entry.data());
            }
            List<Decision> done = new ArrayList<>();
            problem = addContainers(done, acquisition, entry);
            for (int i = 0; problem == null && i < (free ? r.count() : 1); i++) {
                problem = add(done, acquisition.createEntry(entry));
            }
            return prepareAtomically(done, problem);
        }

        private @Nullable ErrorCode addContainers(
                List<Decision> done, LockAcquirePlan acquisition, Request.NewEntry entry) {
            ErrorCode problem = null;
            for (String path : LockAcquirePlan.containers(entry)) {
                if (problem == null && edit.node(path) == null) {
                    problem = add(done, acquisition.createContainer(path));
                }
            }
            return problem;
        }

        private static Decision prepareAtomically(List<Decision> done, @Nullable ErrorCode problem) {
            return problem != null
                    ? Decision.failed(problem)
                    : new Decision(
                            new Txn.Multi(done.stream().map(Decision::txn).toList()),
                            new Result.Multi(done.stream().map(Decision::result).toList()));
        }

        private @Nullable ErrorCode add(List<Decision> done, Request.Create create) {
            Decision d = op(create);
            if (d.txn() instanceof Txn.Failed f) {
                return f.why();
            }
            done.add(d);
            return null;
        }

        private static Decision multiFailed(int size, int failedAt, ErrorCode reason) {
            List<ErrorCode> codes = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                codes.add(i < failedAt ? ErrorCode.OK : i == failedAt ? reason : ErrorCode.RUNTIME_INCONSISTENCY);
            }
            return new Decision(new Txn.Failed(reason, List.copyOf(codes)), new Result.Failed(reason));
        }

        private Decision openSession(Request.OpenSession r) {
            if (r.id() == 0 || r.timeoutMs() <= 0 || r.password().length != Session.PASSWORD_BYTES) {
                return Decision.failed(ErrorCode.BAD_ARGUMENTS);
            }
            if (speculativeTree.session(r.id()) != null) {
                return Decision.failed(ErrorCode.SYSTEM_ERROR);
            }
            return applied(new Txn.OpenSession(r.id(), r.password(), r.timeoutMs()));
        }

        private Decision attachSession(Request.AttachSession r) {
            Session session = speculativeTree.session(r.id());
            if (session == null || !isEqual(session.password(), r.password())) {
                return Decision.failed(ErrorCode.SESSION_EXPIRED);
            }
            return applied(new Txn.AttachSession(r.id()));
        }

        /** Compares passwords in constant time to prevent timing attacks. */
        private static boolean isEqual(byte[] a, byte[] b) {
            if (a.length != b.length) {
                return false; // The length is not secret.
            }
            int difference = 0;
            for (int i = 0; i < a.length; i++) {
                difference |= a[i] ^ b[i];
            }
            return difference == 0;
        }

        private Decision closeSession(long id, boolean expired) {
            boolean own = id == submission.sessionId() && !expired;
            if (!own && !submission.caller().isServer()) {
                return Decision.failed(ErrorCode.BAD_ARGUMENTS);
            }
            if (speculativeTree.session(id) == null) {
                return Decision.failed(ErrorCode.SESSION_EXPIRED);
            }
            List<String> paths = List.copyOf(speculativeTree.ephemerals(id));
            List<Txn> also = additionsOnDelete(paths);
            List<Integer> delayed = Tombstones.atSessionEnd(speculativeTree, paths, expired, context.timeMs());
            Txn close = paths.stream().mapToLong(String::length).sum() <= LISTED_PATH_CHARS_MAX
                    ? new Txn.CloseSession(id, paths, expired, delayed)
                    : new Txn.CloseCrowdedSession(id, expired, delayed);
            Result result = edit.apply(close);
            also.forEach(edit::apply);
            return new Decision(also.isEmpty() ? close : new Txn.Extended(close, also), result);
        }

        /**
         * Returns the transactions that write rules add for deleting these nodes, as if they were deleted one at a
         * time.
         */
        private List<Txn> additionsOnDelete(List<String> paths) {
            List<Txn> also = new ArrayList<>();
            if (rules.isEmpty()) {
                return also;
            }
            TreeEdit oneByOne = TreeEdit.next(speculativeTree, context.zxid(), context.timeMs());
            for (String path : paths) {
                if (ZPath.isAtOrBelow(path, CONFIG)) {
                    Txn.Delete delete = new Txn.Delete(path);
                    List<Txn> more = applyRules(oneByOne, delete);
                    oneByOne.apply(delete);
                    more.forEach(oneByOne::apply);
                    also.addAll(more);
                }
            }
            return List.copyOf(also);
        }

        private Decision applied(Txn txn) {
            return new Decision(txn, edit.apply(txn));
        }
    }
}
