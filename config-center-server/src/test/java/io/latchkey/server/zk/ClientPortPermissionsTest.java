package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.PermissionTable;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.zk.authn.ClientAuthenticator;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks every client port operation, for each kind of caller, against {@code docs/reference/access-control.md}. */
@Tag("access-28")
class ClientPortPermissionsTest {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String VIEWER = "\"read config:\",\"read lock:\",\"read path:/\",\"read server\"";
    private static final String OTHERS =
            "\"read billing/\",\"write billing/\",\"administer billing/\",\"lock billing/\"";

    private static TestNode node;

    @BeforeAll
    static void start() throws Exception {
        node = TestNode.start(List.of(new ClientPortAuthorizer()));
        for (String path : List.of("/config/orders", "/config/orders/pool.max", "/locks/orders", "/locks/orders/17")) {
            create(path, "ours");
        }
        for (String path : List.of("", "/users", "/roles", "/tokens")) {
            create("/latchkey/access" + path, "");
        }
        create("/latchkey/access/roles/anonymous", "{\"rules\":[]}");
        create("/latchkey/access/users/root", "{\"roles\":[\"admin\"]}");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void create(String path, String data) {
        Request create =
                new Request.Create(path, data.getBytes(StandardCharsets.UTF_8), Acl.OPEN, CreateMode.PERSISTENT);
        assertThat(node.engine().submit(Submission.ofServer(create), new ReplyTo(batch -> {}, path)))
                .isTrue();
    }

    /** Creates a token with these rules and returns its text. */
    private static String token(String rules) {
        TokenFormat token = TokenFormat.generate(RANDOM);
        create("/latchkey/access/roles/of-" + token.id(), "{\"rules\":[" + rules + "]}");
        create(
                "/latchkey/access/tokens/" + token.id(),
                "{\"hash\":\"" + TokenFormat.hash(token.text()) + "\",\"roles\":[\"of-" + token.id() + "\"]}");
        return token.text();
    }

    @Test
    void each_operation_requires_the_documented_permission() throws Exception {
        TreeSet<String> described = new TreeSet<>();
        String viewer = token(VIEWER);
        String other = token(OTHERS);
        for (PermissionTable.Line line : PermissionTable.read()) {
            String permitted = token("\"" + line.rule() + "\"");
            for (String request : line.clientPortOperations()) {
                described.add(request);
                OpCode op = OpCode.valueOf(request.replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT));
                boolean unrestricted = line.rule().isEmpty();
                assertThat(isDenied(op, null))
                        .as("%s by an unauthenticated client", request)
                        .isEqualTo(!unrestricted);
                assertThat(isDenied(op, other))
                        .as("%s by another team", request)
                        .isEqualTo(!unrestricted);
                assertThat(isDenied(op, viewer))
                        .as("%s by a viewer", request)
                        .isEqualTo(!unrestricted && !line.rule().startsWith("read"));
                assertThat(!unrestricted && isDenied(op, permitted))
                        .as("%s by a caller with %s", request, line.rule())
                        .isFalse();
            }
        }
        assertThat(described)
                .isEqualTo(Arrays.stream(OpCode.values())
                        .map(ClientPortPermissionsTest::name)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void unknown_token_fails_authentication_and_closes_the_connection() throws Exception {
        try (RawClient client = new RawClient(node.port())) {
            client.connectExtended(0, 0, new byte[16], ProtocolExtension.VERSION, 0);
            String revoked = TokenFormat.generate(RANDOM).text();
            assertThat(client.call(OpCode.AUTH, auth(revoked)).err()).isEqualTo(ErrorCode.AUTH_FAILED.code());
            client.expectClosed();
        }
    }

    /** Returns the operation's name in the ZooKeeper protocol. */
    private static String name(OpCode op) {
        return Pattern.compile("_(.)")
                .matcher(op.name().toLowerCase(Locale.ROOT))
                .replaceAll(found -> found.group(1).toUpperCase(Locale.ROOT));
    }

    private static AuthPacket auth(String token) {
        return new AuthPacket(0, ClientAuthenticator.SCHEME, token.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean isDenied(OpCode op, String token) throws Exception {
        try (RawClient client = new RawClient(node.port())) {
            client.connectExtended(0, 0, new byte[16], ProtocolExtension.VERSION, 0);
            if (token != null) {
                assertThat(client.call(OpCode.AUTH, auth(token)).err()).isZero();
            }
            String path =
                    op == OpCode.ACQUIRE || op == OpCode.TAKE_PERMITS ? "/locks/orders/17" : "/config/orders/pool.max";
            if (op == OpCode.RECONFIG) {
                client.send(op, new ReconfigRequest("server.9=127.0.0.1:1:2:observer", null, null, -1));
            } else if (op == OpCode.CHECK) {
                client.send(OpCode.MULTI, new MultiOperationRecord(List.of(Op.check(path, -1))));
            } else {
                client.send(op, NoPermissionsTest.probe(op, path).body());
            }
            RawClient.Reply reply = client.read();
            if (op == OpCode.FOLLOW && reply.err() == 0) { // A denied subscription stays open, so that it can recover.
                return ByteBuffer.wrap(client.read().body()).getInt(Integer.BYTES)
                        == (ProtocolExtension.DENIED | ProtocolExtension.FRAGMENT);
            }
            return reply.err() == ErrorCode.NO_AUTH.code() || containsError(reply.body(), ErrorCode.NO_AUTH);
        }
    }

    /** Returns whether the body contains this error, because each result of a multi has its own error code. */
    private static boolean containsError(byte[] body, ErrorCode error) {
        byte[] code = ByteBuffer.allocate(Integer.BYTES).putInt(error.code()).array();
        for (int i = 0; i + code.length <= body.length; i++) {
            if (Arrays.equals(body, i, i + code.length, code, 0, code.length)) {
                return true;
            }
        }
        return false;
    }
}
