package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.server.api.cluster.LeaderInfo;
import io.latchkey.server.api.cluster.MemberList;
import io.latchkey.server.api.cluster.MemberRequest;
import io.latchkey.server.api.cluster.MembersChangeRequest;
import io.latchkey.server.api.cluster.MembersReplaceRequest;
import io.latchkey.server.api.cluster.TransferRequest;
import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.EntityTag;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.membership.MembershipChange;
import io.latchkey.server.peer.MemberAddress;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.security.authz.Action;
import io.latchkey.zab.codec.QuorumFormat;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Endpoints that show and change the cluster's membership and leader. */
public record MemberRoutes(HttpLoopContext loop) {
    private static final String MEMBERS = "/api/v1/cluster/members";
    private static final String MEMBER = MEMBERS + "/{serverId}";
    private static final String LEADER = "/api/v1/cluster/leader";
    private static final int CONNECT_TIMEOUT_MS = 3_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(MEMBERS, RequiredPermission.cluster(Action.READ), this::list),
                Endpoint.of(POST, MEMBERS, RequiredPermission.cluster(Action.ADMINISTER), this::addAndRemove)
                        .forAdministrators(),
                Endpoint.of(PUT, MEMBERS, RequiredPermission.cluster(Action.ADMINISTER), this::replaceAll)
                        .withBody(RequestBodyType.JSON)
                        .forAdministrators(),
                Endpoint.of(PUT, MEMBER, RequiredPermission.cluster(Action.ADMINISTER), this::put)
                        .withBody(RequestBodyType.JSON)
                        .forAdministrators(),
                Endpoint.of(DELETE, MEMBER, RequiredPermission.cluster(Action.ADMINISTER), this::remove)
                        .forAdministrators(),
                Endpoint.of(POST, LEADER, RequiredPermission.cluster(Action.ADMINISTER), this::transfer)
                        .forAdministrators());
    }

    private void list(ApiRequest request) {
        loop.read(request, this::members);
    }

    private ApiResponse members(DataTree tree) {
        QuorumConfig config = loop.cluster().membership().of(tree);
        int version = loop.cluster().membership().version(tree);
        MemberList members = new MemberList(
                version,
                ApiJson.zxid(loop.cluster().membership().zxid(tree)),
                config.isJoint(),
                ServerList.of(loop.engine().status(), config, loop.cluster().status()));
        return new ApiResponse(200, Map.of("ETag", EntityTag.of(version)), members);
    }

    private void addAndRemove(ApiRequest request) {
        MembersChangeRequest body = request.body(MembersChangeRequest.class);
        Map<Integer, MemberSpec> joining = servers(body.add());
        Set<Integer> leaving = new TreeSet<>(body.remove());
        if (joining.isEmpty() && leaving.isEmpty()) {
            throw ProblemException.badRequest("the body must contain servers in \"add\" or server IDs in \"remove\"");
        }
        change(request, now -> MembershipChange.incremental(now, joining, leaving));
    }

    private void replaceAll(ApiRequest request) {
        Map<Integer, MemberSpec> members =
                servers(request.body(MembersReplaceRequest.class).members());
        if (members.isEmpty()) {
            throw ProblemException.badRequest("\"members\" must list every server of the new configuration");
        }
        change(request, now -> MembershipChange.full(members));
    }

    private void put(ApiRequest request) {
        int id = request.serverId();
        MemberSpec entry = entry(request.body(MemberRequest.class));
        change(request, now -> MembershipChange.incremental(now, Map.of(id, entry), Set.of()));
    }

    private void remove(ApiRequest request) {
        int id = request.serverId();
        change(request, now -> {
            if (now.member(id) == null) {
                throw ProblemException.notFound("server " + id + " is not a member; current members: " + now.ids());
            }
            return MembershipChange.incremental(now, Map.of(), Set.of(id));
        });
    }

    /** Responds once the change is complete, so that removed servers can then be shut down. */
    private void change(ApiRequest request, UnaryOperator<QuorumConfig> update) {
        loop.requireServing();
        DataTree tree = loop.view().tree();
        QuorumConfig now = loop.cluster().membership().of(tree);
        if (now.isJoint()) {
            throw inProgress();
        }
        expectVersion(request, tree);
        QuorumConfig next = ProblemException.parseOrReject(() -> update.apply(now));
        Request reconfigure = new Request.Reconfigure(
                QuorumFormat.encode(next), loop.cluster().membership().zxid(tree));
        Caller by = request.caller().caller();
        Future<?> reachable = Future.all(next.members().stream()
                .filter(member -> now.member(member.id()) == null && isRunning(member.id()))
                .map(this::requireReachable)
                .toList());
        Future<ApiResponse> reply = reachable
                .compose(all -> loop.withTimeout(loop.view().submit(new Submission(0, 0, by, null, reconfigure))))
                .compose(committed -> {
                    if (committed.result() instanceof Result.Failed failed) {
                        throw rejection(failed, now, next);
                    }
                    return loop.awaitCondition(() ->
                            loop.cluster().membership().isSettled(loop.view().tree()));
                })
                .map(settled -> members(loop.view().tree()));
        request.respond(reply);
    }

    private boolean isRunning(int id) {
        return loop.cluster().status().all().containsKey(id);
    }

    /** A joining server dials the members itself, so its link does not show that its address is right. */
    private Future<?> requireReachable(Member joining) {
        PeerAddress address = MemberSpec.of(joining).peers();
        NetClient client =
                loop.view().vertx().createNetClient(new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MS));
        return client.connect(address.port(), address.host())
                .recover(failure -> Future.failedFuture(ProblemException.conflict("nothing was changed: server "
                        + joining.id() + " is running, but cannot be reached at " + address + " ("
                        + failure.getMessage() + "). Use its address in its peers.servers, and check the firewall")))
                .onComplete(done -> client.close());
    }

    private Future<?> audit(ApiRequest request, String result) {
        return AuditEventRecorder.add(loop.view(), request.caller().attribution(), "transfer", "leadership", result);
    }

    private void expectVersion(ApiRequest request, DataTree tree) {
        String match = request.listHeader("If-Match");
        if (match == null) {
            return;
        }
        int present = loop.cluster().membership().version(tree);
        if (!EntityTag.versions(match).contains(present)) {
            throw ProblemException.preconditionFailed(
                    "the membership version is " + present + ", but If-Match is " + match
                            + "; read the members again and retry",
                    present);
        }
    }

    private ProblemException rejection(Result.Failed failed, QuorumConfig now, QuorumConfig next) {
        return switch (failed.why()) {
            case BAD_VERSION ->
                ProblemException.conflict("the membership was changed concurrently; read the members again and retry");
            case RECONFIG_IN_PROGRESS -> inProgress();
            case NEW_CONFIG_NO_QUORUM ->
                ProblemException.membersNotReady(notReadyReason(loop.engine().status(), now, next));
            default -> ProblemException.conflict("the leader rejected the membership change: " + failed.why());
        };
    }

    /** Returns why the change cannot be made yet, and what to do. */
    private static String notReadyReason(EngineStatus status, QuorumConfig now, QuorumConfig next) {
        List<Integer> joining = new ArrayList<>();
        for (Member member : next.members()) {
            Member before = now.member(member.id());
            boolean promoted = member.isVoter() && (before == null || !before.isVoter());
            if (promoted && !(status.state().leading() && upToDate(status, member.id()))) {
                joining.add(member.id());
            }
        }
        return joining.isEmpty()
                ? "the new configuration would not have a quorum of running, synchronized voters; start them first"
                : "nothing was changed: "
                        + (joining.size() == 1 ? "server " + joining.get(0) : "one of the servers " + joining)
                        + " is not running or not synchronized. Start it with the same peers.cluster and secret, and with all"
                        + " servers in peers.servers; retry when 'latchkey status' lists it as up";
    }

    private static boolean upToDate(EngineStatus status, int id) {
        return status.learners().stream().anyMatch(l -> l.serverId() == id && l.upToDate());
    }

    private static ProblemException inProgress() {
        return ProblemException.conflict("another membership change is in progress; retry shortly");
    }

    /** Responds once another server leads and this one is serving under it. */
    private void transfer(ApiRequest request) {
        int successor =
                Objects.requireNonNullElse(request.body(TransferRequest.class).serverId(), 0);
        loop.requireServing();
        int before = loop.view().state().leader();
        if (successor == before) {
            request.respond(leader());
            return;
        }
        Request transfer = new Request.TransferLeadership(successor);
        // Audit first, because this server may go down with the old leader.
        request.respond(audit(request, "begun")
                .compose(notified -> loop.withTimeout(loop.view().submit(Submission.ofServer(transfer))))
                .compose(committed -> {
                    if (committed.result() instanceof Result.Failed) {
                        throw ProblemException.conflict(transferFailureReason(successor));
                    }
                    return loop.awaitCondition(() -> hasLeaderChanged(before));
                })
                .map(done -> {
                    audit(request, "done");
                    return leader();
                }));
    }

    /** @param successor the requested leader, or 0 for any other server */
    private String transferFailureReason(int successor) {
        List<Integer> members =
                loop.cluster().membership().of(loop.view().tree()).ids();
        if (successor != 0 && !members.contains(successor)) {
            return "server " + successor + " is not a member; current members: " + members;
        }
        if (members.size() == 1) {
            return "cannot transfer leadership: server " + members.get(0) + " is the only member";
        }
        return successor == 0
                ? "no other voting server is synchronized"
                : "server " + successor + " is not a voter or is not synchronized";
    }

    /** Returns whether another server now leads. Returns false while this server is still serving without a leader. */
    private boolean hasLeaderChanged(int before) {
        ServerState state = loop.view().state();
        return state.inBroadcast() && state.leader() != before;
    }

    private ApiResponse leader() {
        ServerState state = loop.view().state();
        return ApiResponse.ok(new LeaderInfo(state.leader(), state.epoch()));
    }

    private static Map<Integer, MemberSpec> servers(List<MemberRequest.WithId> requested) {
        Map<Integer, MemberSpec> servers = new TreeMap<>();
        for (MemberRequest.WithId server : requested) {
            if (servers.put(server.serverId(), entry(server.member())) != null) {
                throw ProblemException.badRequest("duplicate server ID " + server.serverId());
            }
        }
        return servers;
    }

    private static MemberSpec entry(MemberRequest member) {
        boolean observer = member.kind() == MemberRequest.Kind.OBSERVER;
        try {
            MemberAddress place = MemberAddress.parse(member.address());
            return new MemberSpec(
                    member.clients().isEmpty()
                            ? place
                            : new MemberAddress(place.peers(), place.electionPort(), member.clients()),
                    observer,
                    Objects.requireNonNullElse(member.weight(), observer ? 0 : 1));
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("\"" + member.address() + "\": " + e.getMessage());
        }
    }
}
