package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.observe;
import static io.latchkey.server.zk.Requests.OPEN;
import static io.latchkey.server.zk.Requests.acl;
import static io.latchkey.server.zk.Requests.auth;
import static io.latchkey.server.zk.Requests.children;
import static io.latchkey.server.zk.Requests.count;
import static io.latchkey.server.zk.Requests.create;
import static io.latchkey.server.zk.Requests.delete;
import static io.latchkey.server.zk.Requests.exists;
import static io.latchkey.server.zk.Requests.get;
import static io.latchkey.server.zk.Requests.getAcl;
import static io.latchkey.server.zk.Requests.set;
import static io.latchkey.server.zk.Requests.setAcl;
import static io.latchkey.server.zk.Requests.sync;
import static io.latchkey.server.zk.Requests.whoAmI;

import io.latchkey.protocol.OpCode;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.ReconfigRequest;

/** Conformance cases for authentication, ACL validation, permissions, quotas and the built-in znodes. */
final class AccessObservations {
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int CREATE = 4;
    private static final int DELETE = 8;
    private static final int ADMIN = 16;
    private static final int ALL_PERMISSIONS = 31;
    private static final Command ANNA = auth("digest", "anna:secret");
    private static final Command SUPER = auth("digest", StockServer.SUPER_USER);
    private static final List<ACL> ANNA_ACL = acl(ALL_PERMISSIONS, "digest", "anna:Wap/fLaD11BLJBT+7fkDcVxaT7c=");
    private static final String LIMITS = "/zookeeper/quota/a/zookeeper_limits";
    private static final String STATS = "/zookeeper/quota/a/zookeeper_stats";

    static final List<Observation> ALL = List.of(
            // Authentication
            observe("an unauthenticated client is identified by its address", "[ip 127.0.0.1]", whoAmI()),
            observe("digest authentication", "digest anna", ANNA, whoAmI()),
            observe("the auth response has no body", "err 0, zxid 0: []", ANNA),
            observe("repeated auth is idempotent", "[digest anna, ip 127.0.0.1]", ANNA, ANNA, whoAmI()),
            observe(
                    "two identities on one connection",
                    "digest anna, digest ben",
                    ANNA,
                    auth("digest", "ben:x"),
                    whoAmI()),
            observe("a name without a password", "err 0", auth("digest", "anna")),
            observe("an empty name", "err ", auth("digest", "")),
            observe("auth with scheme ip", "err 0", auth("ip", "8.8.8.8")),
            observe("auth with scheme ip changes nothing", "[ip 127.0.0.1]", auth("ip", "8.8.8.8"), whoAmI()),
            observe("auth with scheme world", "err -115, zxid 0: body of 0, then closed", auth("world", "anyone")),
            observe("auth with an unknown scheme", "err -115", auth("nonsense", "x")),
            observe("auth with scheme super", "err -115", auth("super", "anyone")),
            observe("whoAmI reports the super user", "super ", SUPER, whoAmI()),
            // ACL validation
            observe("an empty ACL", "err -114", create("/a", List.of())),
            observe("no ACL", "err -114", create("/a", (List<ACL>) null)),
            observe("an unknown scheme in an ACL", "err -114", create("/a", acl(ALL_PERMISSIONS, "nonsense", "x"))),
            observe(
                    "scheme world with an invalid ID",
                    "err -114",
                    create("/a", acl(ALL_PERMISSIONS, "world", "someone"))),
            observe("a digest without a colon", "err -114", create("/a", acl(ALL_PERMISSIONS, "digest", "anna"))),
            observe("an IP address in an ACL", "err 0", create("/a", acl(ALL_PERMISSIONS, "ip", "10.0.0.1"))),
            observe("a CIDR range in an ACL", "err 0", create("/a", acl(ALL_PERMISSIONS, "ip", "10.0.0.0/8"))),
            observe("a CIDR prefix of 33 bits", "err -114", create("/a", acl(ALL_PERMISSIONS, "ip", "10.0.0.0/33"))),
            observe("an invalid IP address", "err -114", create("/a", acl(ALL_PERMISSIONS, "ip", "10.0.0"))),
            observe("an IPv6 address", "err ", create("/a", acl(ALL_PERMISSIONS, "ip", "::1"))),
            observe("scheme super in an ACL", "err ", create("/a", acl(ALL_PERMISSIONS, "super", "x"))),
            observe(
                            "scheme sasl in an ACL",
                            "err -114",
                            create("/p"),
                            create("/p/a", acl(ALL_PERMISSIONS, "sasl", "anna")))
                    .withKnownDifference("err 0", "ACLs with the `sasl` and `x509` schemes"),
            observe(
                            "scheme x509 in an ACL",
                            "err -114",
                            create("/p"),
                            create("/p/a", acl(ALL_PERMISSIONS, "x509", "CN=anna")))
                    .withKnownDifference("err 0", "ACLs with the `sasl` and `x509` schemes"),
            observe("an ACL without permissions", "err 0", create("/a", acl(0, "world", "anyone"))),
            observe("unknown permission bits", "err ", create("/a", acl(64, "world", "anyone"))),
            observe(
                    "scheme auth requires an authenticated caller",
                    "err -114",
                    create("/a", acl(ALL_PERMISSIONS, "auth", ""))),
            observe(
                    "scheme auth expands to the caller's identity",
                    "'digest,'anna:Wap",
                    ANNA,
                    create("/a", creatorAcl()),
                    getAcl("/a")),
            observe(
                    "scheme auth expands to all identities of the caller",
                    "ben:",
                    ANNA,
                    auth("digest", "ben:x"),
                    create("/a", creatorAcl()),
                    getAcl("/a")),
            observe("a duplicate ACL entry", "err 0", create("/a", List.of(OPEN.get(0), OPEN.get(0))), getAcl("/a")),
            // getACL and setACL
            observe("the ACL of a znode", "'world,'anyone", create("/a"), getAcl("/a")),
            observe("the ACL of a missing znode", "err -101", getAcl("/a")),
            observe("the root's ACL", "'world,'anyone", getAcl("/")),
            observe(
                    "a password's digest is hidden",
                    "'anna:x",
                    create("/a", open(READ, ANNA_ACL.get(0))),
                    getAcl("/a")),
            observe("an ACL requires READ or ADMIN", "err -102", create("/a", anyone(WRITE)), getAcl("/a")),
            observe("ADMIN allows getACL", "err 0", create("/a", anyone(ADMIN)), getAcl("/a")),
            observe(
                    "setACL requires ADMIN",
                    "err -102",
                    create("/a", anyone(ALL_PERMISSIONS & ~ADMIN)),
                    setAcl("/a", OPEN)),
            observe("setACL with a wrong version", "err -103", create("/a"), setAcl("/a", OPEN, 4)),
            observe("setACL of a missing znode", "err -101", setAcl("/a", OPEN)),
            observe("setACL with an empty list", "err -114", create("/a"), setAcl("/a", List.of())),
            // Permissions
            observe("getData requires READ", "err -102", create("/a", anyone(ALL_PERMISSIONS & ~READ)), get("/a")),
            observe("exists requires READ", "err -102", create("/a", anyone(ALL_PERMISSIONS & ~READ)), exists("/a")),
            observe(
                    "getChildren requires READ",
                    "err -102",
                    create("/a", anyone(ALL_PERMISSIONS & ~READ)),
                    children("/a")),
            observe(
                    "the number of children requires READ",
                    "err -102",
                    create("/a", anyone(ALL_PERMISSIONS & ~READ)),
                    count("/a")),
            observe("sync requires no permission", "err 0", create("/a", anyone(0)), sync("/a")),
            observe(
                    "a write requires WRITE",
                    "err -102",
                    create("/a", anyone(ALL_PERMISSIONS & ~WRITE)),
                    set("/a", "x")),
            observe(
                    "a create requires CREATE on the parent",
                    "err -102",
                    create("/a", anyone(ALL_PERMISSIONS & ~CREATE)),
                    create("/a/b")),
            observe(
                    "a delete requires DELETE on the parent",
                    "err -102",
                    create("/a", anyone(ALL_PERMISSIONS & ~DELETE)),
                    create("/a/b"),
                    delete("/a/b")),
            observe("a delete requires no permission on the znode", "err 0", create("/a", anyone(0)), delete("/a")),
            observe(
                    "permissions are checked before the version",
                    "err -102",
                    create("/a", anyone(READ)),
                    set("/a", "x", 9)),
            observe(
                    "children do not inherit an ACL",
                    "err 0",
                    create("/a", anyone(CREATE)),
                    create("/a/b"),
                    get("/a/b")),
            observe("a matching digest grants access", "err 0", create("/a", ANNA_ACL), ANNA, get("/a")),
            observe(
                    "a wrong password is denied",
                    "err -102",
                    create("/a", ANNA_ACL),
                    auth("digest", "anna:x"),
                    get("/a")),
            observe(
                    "a matching address grants access",
                    "err 0",
                    create("/a", acl(ALL_PERMISSIONS, "ip", "127.0.0.1")),
                    get("/a")),
            observe(
                    "a matching CIDR range grants access",
                    "err 0",
                    create("/a", acl(ALL_PERMISSIONS, "ip", "127.1.2.3/8")),
                    get("/a")),
            observe(
                    "a different address is denied",
                    "err -102",
                    create("/a", acl(ALL_PERMISSIONS, "ip", "127.0.0.2")),
                    get("/a")),
            observe("the super user reads any znode", "err 0", create("/a", anyone(0)), SUPER, get("/a")),
            observe("the super user changes ACLs", "err 0", create("/a", anyone(0)), SUPER, setAcl("/a", OPEN)),
            observe(
                    "the super user deletes any znode",
                    "err 0",
                    create("/a", anyone(CREATE)),
                    create("/a/b"),
                    SUPER,
                    delete("/a/b")),
            observe("the super user cannot delete the root", "err -8", SUPER, delete("/")),
            // Quotas
            observe(
                    "a soft limit rejects nothing",
                    "err 0",
                    create("/a"),
                    quota(),
                    limit("count=1,bytes=-1"),
                    stats(),
                    create("/a/b")),
            observe(
                    "a quota counts znodes",
                    read("count=2,bytes=0"),
                    create("/a"),
                    quota(),
                    limit("count=9,bytes=-1"),
                    stats(),
                    create("/a/b"),
                    get(STATS)),
            observe(
                    "a quota counts bytes",
                    read("count=1,bytes=3"),
                    create("/a"),
                    quota(),
                    limit("count=9,bytes=9"),
                    stats(),
                    set("/a", "xyz"),
                    get(STATS)),
            observe(
                    "a hard limit that is not enforced",
                    "err 0",
                    create("/a"),
                    quota(),
                    limit("count=-1,bytes=-1=;byteHardLimit=1"),
                    stats(),
                    set("/a", "xyz")),
            // Built-in znodes
            observe("/zookeeper/config is not writable", "err -102", set("/zookeeper/config", "x")),
            observe("/zookeeper/config is world-readable", "versions 0 0 -1", get("/zookeeper/config"))
                    .withKnownDifference("versions 0 0 0", "The ACL of `/zookeeper/config`"),
            observe("the ACL of /zookeeper/config", "versions 0 0 -1", getAcl("/zookeeper/config"))
                    .withKnownDifference("[1,s{'world,'anyone}", "The ACL of `/zookeeper/config`"),
            observe("the ACL of /zookeeper/quota", "err 0", getAcl("/zookeeper/quota")),
            observe("a znode in /zookeeper", "err 0", create("/zookeeper/x")),
            observe("reconfig of a standalone server", "err -123", reconfig())
                    .withKnownDifference("err -8", "reconfig is enabled for the super user"));

    private AccessObservations() {}

    private static List<ACL> anyone(int permissions) {
        return acl(permissions, "world", "anyone");
    }

    private static List<ACL> open(int permissions, ACL more) {
        return List.of(new ACL(permissions, ZooDefs.Ids.ANYONE_ID_UNSAFE), more);
    }

    private static List<ACL> creatorAcl() {
        return List.of(new ACL(ALL_PERMISSIONS, new Id("auth", "")));
    }

    private static Command quota() {
        return create("/zookeeper/quota/a");
    }

    private static Command limit(String limits) {
        return create(LIMITS, limits);
    }

    private static Command stats() {
        return create(STATS, "count=1,bytes=0");
    }

    private static String read(String text) {
        return Arrays.toString(Requests.bytes(text));
    }

    private static Command reconfig() {
        return Command.of(OpCode.RECONFIG, new ReconfigRequest("", "2", "", -1));
    }
}
