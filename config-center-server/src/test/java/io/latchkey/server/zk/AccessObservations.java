package io.latchkey.server.zk;

import static io.latchkey.server.zk.Observation.see;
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

/** Who a client is, what an ACL may hold, what each right is for; quotas, and the nodes that the server has itself. */
final class AccessObservations {
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int CREATE = 4;
    private static final int DELETE = 8;
    private static final int ADMIN = 16;
    private static final int ALL_RIGHTS = 31;
    private static final Command ANNA = auth("digest", "anna:secret");
    private static final Command SUPER = auth("digest", StockServer.SUPER_USER);
    private static final List<ACL> OF_ANNA = acl(ALL_RIGHTS, "digest", "anna:Wap/fLaD11BLJBT+7fkDcVxaT7c=");
    private static final String LIMITS = "/zookeeper/quota/a/zookeeper_limits";
    private static final String STATS = "/zookeeper/quota/a/zookeeper_stats";

    static final List<Observation> ALL = List.of(
            // who one is
            see("without a name one is an address", "[ip 127.0.0.1]", whoAmI()),
            see("a name and a password", "digest anna", ANNA, whoAmI()),
            see("auth is answered without a body", "err 0, zxid 0: []", ANNA),
            see("auth twice is once", "[digest anna, ip 127.0.0.1]", ANNA, ANNA, whoAmI()),
            see("two names at once", "digest anna, digest ben", ANNA, auth("digest", "ben:x"), whoAmI()),
            see("a name without a password", "err 0", auth("digest", "anna")),
            see("an empty name", "err ", auth("digest", "")),
            see("auth by scheme ip", "err 0", auth("ip", "8.8.8.8")),
            see("auth by scheme ip changes nothing", "[ip 127.0.0.1]", auth("ip", "8.8.8.8"), whoAmI()),
            see("auth by scheme world", "err -115, zxid 0: body of 0, then closed", auth("world", "anyone")),
            see("auth by a scheme that there is not", "err -115", auth("nonsense", "x")),
            see("auth by scheme super", "err -115", auth("super", "anyone")),
            see("the super user is told so", "super ", SUPER, whoAmI()),
            // what an ACL may hold
            see("an empty ACL", "err -114", create("/a", List.of())),
            see("no ACL", "err -114", create("/a", (List<ACL>) null)),
            see("a scheme that there is not", "err -114", create("/a", acl(ALL_RIGHTS, "nonsense", "x"))),
            see("a part of the world", "err -114", create("/a", acl(ALL_RIGHTS, "world", "someone"))),
            see("a digest without a colon", "err -114", create("/a", acl(ALL_RIGHTS, "digest", "anna"))),
            see("an address", "err 0", create("/a", acl(ALL_RIGHTS, "ip", "10.0.0.1"))),
            see("a network", "err 0", create("/a", acl(ALL_RIGHTS, "ip", "10.0.0.0/8"))),
            see("a network of 33 bits", "err -114", create("/a", acl(ALL_RIGHTS, "ip", "10.0.0.0/33"))),
            see("an address that is none", "err -114", create("/a", acl(ALL_RIGHTS, "ip", "10.0.0"))),
            see("an address of IPv6", "err ", create("/a", acl(ALL_RIGHTS, "ip", "::1"))),
            see("scheme super in an ACL", "err ", create("/a", acl(ALL_RIGHTS, "super", "x"))),
            see("scheme sasl in an ACL", "err -114", create("/p"), create("/p/a", acl(ALL_RIGHTS, "sasl", "anna")))
                    .butOurs("err 0", "ACLs with the `sasl` and `x509` schemes"),
            see("scheme x509 in an ACL", "err -114", create("/p"), create("/p/a", acl(ALL_RIGHTS, "x509", "CN=anna")))
                    .butOurs("err 0", "ACLs with the `sasl` and `x509` schemes"),
            see("no rights for anybody", "err 0", create("/a", acl(0, "world", "anyone"))),
            see("rights that there are not", "err ", create("/a", acl(64, "world", "anyone"))),
            see("auth stands for who one is", "err -114", create("/a", acl(ALL_RIGHTS, "auth", ""))),
            see("auth becomes one's name", "'digest,'anna:Wap", ANNA, create("/a", mine()), getAcl("/a")),
            see(
                    "auth becomes all of one's names",
                    "ben:",
                    ANNA,
                    auth("digest", "ben:x"),
                    create("/a", mine()),
                    getAcl("/a")),
            see("an entry that is there twice", "err 0", create("/a", List.of(OPEN.get(0), OPEN.get(0))), getAcl("/a")),
            // reading and changing ACLs
            see("the ACL of a node", "'world,'anyone", create("/a"), getAcl("/a")),
            see("the ACL of what is not there", "err -101", getAcl("/a")),
            see("the root's ACL", "'world,'anyone", getAcl("/")),
            see("a password's digest is hidden", "'anna:x", create("/a", open(READ, OF_ANNA.get(0))), getAcl("/a")),
            see("an ACL needs READ or ADMIN", "err -102", create("/a", anyone(WRITE)), getAcl("/a")),
            see("ADMIN shows an ACL", "err 0", create("/a", anyone(ADMIN)), getAcl("/a")),
            see("setACL needs ADMIN", "err -102", create("/a", anyone(ALL_RIGHTS & ~ADMIN)), setAcl("/a", OPEN)),
            see("setACL with another version", "err -103", create("/a"), setAcl("/a", OPEN, 4)),
            see("setACL of what is not there", "err -101", setAcl("/a", OPEN)),
            see("setACL with an empty list", "err -114", create("/a"), setAcl("/a", List.of())),
            // what each right is for
            see("data needs READ", "err -102", create("/a", anyone(ALL_RIGHTS & ~READ)), get("/a")),
            see("exists needs READ", "err -102", create("/a", anyone(ALL_RIGHTS & ~READ)), exists("/a")),
            see("children need READ", "err -102", create("/a", anyone(ALL_RIGHTS & ~READ)), children("/a")),
            see("the number of children needs READ", "err -102", create("/a", anyone(ALL_RIGHTS & ~READ)), count("/a")),
            see("sync needs no right", "err 0", create("/a", anyone(0)), sync("/a")),
            see("a write needs WRITE", "err -102", create("/a", anyone(ALL_RIGHTS & ~WRITE)), set("/a", "x")),
            see(
                    "a create needs CREATE on the parent",
                    "err -102",
                    create("/a", anyone(ALL_RIGHTS & ~CREATE)),
                    create("/a/b")),
            see(
                    "a delete needs DELETE on the parent",
                    "err -102",
                    create("/a", anyone(ALL_RIGHTS & ~DELETE)),
                    create("/a/b"),
                    delete("/a/b")),
            see("a delete needs no right on the node", "err 0", create("/a", anyone(0)), delete("/a")),
            see("a right comes before a version", "err -102", create("/a", anyone(READ)), set("/a", "x", 9)),
            see(
                    "a parent's ACL does not count for its children",
                    "err 0",
                    create("/a", anyone(CREATE)),
                    create("/a/b"),
                    get("/a/b")),
            see("a name opens what is its own", "err 0", create("/a", OF_ANNA), ANNA, get("/a")),
            see("another password does not", "err -102", create("/a", OF_ANNA), auth("digest", "anna:x"), get("/a")),
            see("one's address opens", "err 0", create("/a", acl(ALL_RIGHTS, "ip", "127.0.0.1")), get("/a")),
            see("one's network opens", "err 0", create("/a", acl(ALL_RIGHTS, "ip", "127.1.2.3/8")), get("/a")),
            see("another address does not", "err -102", create("/a", acl(ALL_RIGHTS, "ip", "127.0.0.2")), get("/a")),
            see("the super user reads all", "err 0", create("/a", anyone(0)), SUPER, get("/a")),
            see("the super user changes ACLs", "err 0", create("/a", anyone(0)), SUPER, setAcl("/a", OPEN)),
            see(
                    "the super user deletes all",
                    "err 0",
                    create("/a", anyone(CREATE)),
                    create("/a/b"),
                    SUPER,
                    delete("/a/b")),
            see("the super user can't delete the root", "err -8", SUPER, delete("/")),
            // quotas
            see(
                    "a soft limit refuses nothing",
                    "err 0",
                    create("/a"),
                    quota(),
                    limit("count=1,bytes=-1"),
                    stats(),
                    create("/a/b")),
            see(
                    "a quota counts nodes",
                    read("count=2,bytes=0"),
                    create("/a"),
                    quota(),
                    limit("count=9,bytes=-1"),
                    stats(),
                    create("/a/b"),
                    get(STATS)),
            see(
                    "a quota counts bytes",
                    read("count=1,bytes=3"),
                    create("/a"),
                    quota(),
                    limit("count=9,bytes=9"),
                    stats(),
                    set("/a", "xyz"),
                    get(STATS)),
            see(
                    "a hard limit that is not switched on",
                    "err 0",
                    create("/a"),
                    quota(),
                    limit("count=-1,bytes=-1=;byteHardLimit=1"),
                    stats(),
                    set("/a", "xyz")),
            // what the server has itself
            see("nobody writes to /zookeeper/config", "err -102", set("/zookeeper/config", "x")),
            see("anybody reads /zookeeper/config", "versions 0 0 -1", get("/zookeeper/config"))
                    .butOurs("versions 0 0 0", "The ACL of `/zookeeper/config`"),
            see("the ACL of /zookeeper/config", "versions 0 0 -1", getAcl("/zookeeper/config"))
                    .butOurs("[1,s{'world,'anyone}", "The ACL of `/zookeeper/config`"),
            see("the ACL of /zookeeper/quota", "err 0", getAcl("/zookeeper/quota")),
            see("a node in /zookeeper", "err 0", create("/zookeeper/x")),
            see("reconfig of a server that is alone", "err -123", reconfig())
                    .butOurs("err -8", "reconfig is enabled for the super user"));

    private AccessObservations() {}

    private static List<ACL> anyone(int rights) {
        return acl(rights, "world", "anyone");
    }

    private static List<ACL> open(int rights, ACL more) {
        return List.of(new ACL(rights, ZooDefs.Ids.ANYONE_ID_UNSAFE), more);
    }

    private static List<ACL> mine() {
        return List.of(new ACL(ALL_RIGHTS, new Id("auth", "")));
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
