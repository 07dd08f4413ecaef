"""Stores every kind of record that a commit supports, and reads what its server then shows."""
import base64
import json
import re
import time
from urllib.parse import parse_qs, quote, urlsplit

from peers import OPEN, ZooKeeper, serve

# The commits that introduced the records of each section.
USERS, RELEASES, AUDIT, ROLLOUTS, POLICIES, REVIEWS = (
    "6d6f768c", "be7ce10e", "88f593a2", "f5332747", "4378c3487", "4a5d4d47e")
DAY_MS = 86_400_000
SHOP = "namespaces/shop/"


def store(server):
    """Stores the data of the snapshot."""
    znodes(server, "/snapshot")
    for since, section in [(USERS, users), (None, keys), (RELEASES, releases), (AUDIT, audit), (ROLLOUTS, rollouts),
                           (ROLLOUTS, webhooks), (POLICIES, policies), (REVIEWS, reviews)]:
        if since is None or server.since(since):
            section(server)
    locks(server, "snapshot")


def store_journal_tail(server):
    """Stores each kind of transaction again, after the last snapshot."""
    znodes(server, "/tail")
    locks(server, "tail")
    server.ok("ann", "PUT", "namespaces/plain/keys/limit", "4")
    server.ok("ann", "DELETE", "namespaces/plain/keys/late")
    if server.since(USERS):
        add_user(server, "tim", roles=["shopper"])
        server.ok("ann", "PUT", "access/roles/anonymous", {"rules": ["read config:plain"]})
    if server.since(RELEASES):
        server.ok("ann", "POST", "namespaces/plain/releases", changes(a="1", b="2") | {"comment": "in the journal"})


def changes(**values):
    return {"changes": [{"key": key} | ({"delete": True} if value is None else {"value": value})
                        for key, value in values.items()]}


def znodes(server, root):
    client = ZooKeeper(server.client_port, b"owner:owner-secret-12")
    client.create(root, None)
    for mode in range(7 if server.since(USERS) else 5):
        client.create(f"{root}/mode{mode}-", b"data", mode)
    client.create(root + "/mode4-/child", b"")
    client.create(root + "/binary", bytes(range(256)) * 20)
    client.create(root + "/\u952e", "\u503c".encode())
    client.create(root + "/private", b"secret", acl=[(31, "auth", ""), (1, "ip", "10.0.0.0/8")])
    client.set_data(root + "/mode0-", b"changed")
    client.set_acl(root + "/mode0-", [(17, "world", "anyone")] + OPEN)
    client.create(root + "/deleted", b"")
    client.delete(root + "/deleted")
    client.create("/config" + root, None)
    client.create("/config" + root + "/key", b"from a ZooKeeper client")
    if server.since(USERS):
        client.create("/zookeeper/quota" + root, b"")
        client.create("/zookeeper/quota" + root + "/zookeeper_limits", b"count=100,bytes=-1")
    closed = ZooKeeper(server.client_port, b"owner:owner-secret-12")
    closed.create(root + "/closed", b"", 1)
    closed.close()


def keys(server):
    for key, value in [("limit", "1"), ("limit", "2"), ("db/url", "jdbc:h2:\u503c".encode()), ("empty", ""),
                       ("binary", bytes(range(256))), ("removed", "1"), ("late", "1")]:
        server.ok("ann", "PUT", "namespaces/plain/keys/" + key, value, {"Latchkey-Comment": "why"})
    server.ok("ann", "POST", "namespaces/plain/rollback/limit", {"version": 1, "comment": "too high"})
    server.ok("ann", "DELETE", "namespaces/plain/keys/removed")
    server.ok("ann", "PUT", "namespaces/gone/keys/a", "1")
    if server.since(RELEASES):
        server.ok("ann", "PUT", "namespaces/gone/settings", {"description": "Deleted"})
    server.ok("ann", "DELETE", "namespaces/gone/keys/a")
    server.ok("ann", "DELETE", "namespaces/gone")


def locks(server, prefix):
    """Leaves a held lock, a shared lock, a released lock and a forced release."""
    def acquire(name, **options):
        lease = server.ok("ann", "POST", "leases", {"ttlMs": DAY_MS})["lease"]
        return lease, server.ok("ann", "POST", f"locks/acquire/{prefix}/{name}",
                                {"lease": lease, "owner": "worker-1"} | options)

    acquire("held")
    acquire("shared", shared=True)
    acquire("shared", shared=True)
    lease, hold = acquire("released")
    server.ok("ann", "POST", f"locks/release/{prefix}/released", {"lease": lease, "token": hold["token"]})
    _, hold = acquire("forced")
    server.ok("admin", "POST", "locks/forced-releases",
              {"path": f"/locks/{prefix}/forced", "entry": hold["entry"], "token": hold["token"], "reason": "stuck"},
              {"Latchkey-Author": "ann"})
    if server.since(RELEASES):
        server.ok("ann", "POST", f"elections/campaign/{prefix}", {"lease": lease, "owner": "leader-1"})
    if server.since(REVIEWS):
        acquire("minimum-held", minHoldMs=DAY_MS)
        lease, _ = acquire("minimum-released", minHoldMs=DAY_MS)
        server.ok("ann", "DELETE", "leases/" + lease)


def add_user(server, name, **fields):
    server.ok("admin", "PUT", "access/users/" + name, {"password": name + "-secret-12"} | fields)
    basic = base64.b64encode(f"{name}:{name}-secret-12".encode()).decode()
    server.credentials[name] = {"Authorization": "Basic " + basic}


def add_token(server, creator, name, **fields):
    token = server.ok(creator, "POST", "access/tokens", {"name": name} | fields)
    server.credentials["token " + name] = {"Authorization": "Bearer " + token["token"]}
    return token


def cookies(response):
    return {"Cookie": "; ".join(cookie.split(";")[0] for cookie in response.headers.get_all("Set-Cookie"))}


def users(server):
    add_user(server, "ann", roles=["admin"])
    server.ok("ann", "PUT", "access/roles/shopper",
              {"rules": ["read config:shop", "write config:shop/db.*", "lock lock:shop/", "read path:/app"]})
    add_user(server, "ben", roles=["admin", "shopper"], sasl=True)
    server.ok("ann", "PUT", "access/users/dan", {"password": "dan-secret-12", "roles": ["shopper"], "disabled": True})
    add_token(server, "ann", "ci", roles=["shopper"], expiresInMs=30 * DAY_MS)
    add_token(server, "ben", "laptop", personal=True)
    revoked = server.ok("ann", "POST", "access/tokens", {"name": "revoked", "roles": ["shopper"]})
    server.ok("ann", "DELETE", "access/tokens/" + revoked["id"])
    login, _ = server.send(None, "POST", "access/sign-in", {"user": "ben", "password": "ben-secret-12"})
    server.credentials["login ben"] = cookies(login)
    redirect, _ = server.send(None, "GET", "access/provider")
    query = parse_qs(urlsplit(redirect.getheader("Location")).query)
    server.provider.nonce = query["nonce"][0]
    login, _ = server.send(None, "GET", "access/callback?code=1&state=" + query["state"][0], None, cookies(redirect))
    server.credentials["login sue"] = cookies(login)


def releases(server):
    server.ok("ann", "POST", SHOP + "releases", changes(limit="100", old="1") | {"comment": "first"})
    server.ok("ann", "POST", SHOP + "releases", changes(limit="200", old=None))
    server.ok("ann", "POST", SHOP + "releases/2/undo", {"comment": "too high"})
    server.ok("ann", "PUT", SHOP + "formats", {"check": "refuse", "keys": {
        "limit": {"format": "json", "schema": {"type": "integer"}},
        "code": {"format": "json", "schema": {"type": "string", "pattern": "^(?!x)[a-z]+$"}}}})
    for key in "kept", "promoted", "aborted":
        server.ok("ann", "POST", SHOP + "gray", changes(**{key: "on"}) | {
            "labels": {"zone": key}, "addresses": ["10.0.0.0/8"], "percent": 50, "priority": 2, "comment": key})
    server.ok("ann", "POST", SHOP + "gray/2/promote", {})
    server.ok("ann", "DELETE", SHOP + "gray/3")
    server.ok("ann", "PUT", SHOP + "settings", {
        "review": True, "description": "The shop", "color": "red", "releases": 50, "releaseDays": 30, "revisions": 20,
        "revisionDays": 30, "nodes": 1000, "bytes": 1_000_000})
    server.ok("ann", "POST", SHOP + "releases", changes(limit="300") | {"override": True, "comment": "incident"})
    for key, query in [("limit", ""), ("approved", ""), ("audience", "?first=" + quote('{"percent":10}'))]:
        server.ok("ann", "PUT", SHOP + "drafts/" + key + query, "400")
        review(server, "approvals", key)
    server.ok("ann", "POST", SHOP + "releases", {"drafts": ["limit"], "comment": "reviewed"})
    server.ok("ann", "PUT", SHOP + "drafts/old?deletion=true")


def review(server, verdict, *names, **fields):
    drafts = [{"key": draft["key"], "version": draft["version"]}
              for draft in server.ok("ben", "GET", SHOP + "drafts")["drafts"] if draft["key"] in names]
    server.ok("ben", "POST", SHOP + verdict, {"drafts": drafts} | fields)


def audit(server):
    add_user(server, "ann2", roles=["shopper"], samePersonAs="ann")
    add_token(server, "ann", "forever", roles=["shopper"], neverExpires=True)
    server.ok("ann", "PUT", "namespaces/secrets/keys/password", "1")
    server.ok("ann", "PUT", "namespaces/secrets/settings", {"auditReads": True, "review": True, "reviewOverlays": True})
    server.ok("ben", "GET", "namespaces/secrets/keys/password")
    server.send("token ci", "PUT", "namespaces/secrets/keys/password", "denied")


def rollouts(server):
    """Leaves a rollout in each state, each in its own namespace."""
    def start(namespace, **plan):
        server.ok("ann", "PUT", f"namespaces/{namespace}/keys/pool", "1")
        canary = {"id": namespace + "-canary", "sequence": 0, "instance": "app-1", "application": "app"}
        poll(namespace, canary)
        server.ok("ann", "POST", f"namespaces/{namespace}/rollouts",
                  changes(pool="2") | {"steps": ["1", "all"], "holdMs": DAY_MS, "comment": namespace} | plan)
        return canary

    def poll(namespace, canary, **report):
        canary["sequence"] += 1
        response = server.ok("ann", "POST", f"namespaces/{namespace}/subscriptions", canary | report)
        canary["cursor"] = response["cursor"]
        return response["changes"]

    def await_state(namespace, canary, state, rejects):
        rejected = []

        def reached():
            received = poll(namespace, canary, rejected=rejected)
            rejected.extend({"key": "pool", "version": one["version"], "reason": "too large"}
                            for one in received if rejects and one["value"] == "2")
            return server.ok("ann", "GET", f"namespaces/{namespace}/rollouts/1")["state"] == state
        server.until(f"the rollout in {namespace} is {state}", reached)

    await_state("completed", start("completed", holdMs=1_000), "completed", False)
    await_state("failed", start("failed"), "rolled-back", True)
    await_state("paused", start("paused", onHarm="pause"), "paused", True)
    start("aborted")
    server.ok("ann", "POST", "namespaces/aborted/rollouts/1/abort", {"comment": "mistake"})
    start("scheduled", at=time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(server.now() + 86_400)))
    server.ok("ann", "PUT", "namespaces/running/keys/pool", "1")
    server.ok("ann", "POST", "namespaces/running/rollouts", changes(pool="2") | {"steps": ["1", "all"]})
    server.ok("ann", "POST", SHOP + "gray",
              changes(probe="on") | {"instances": ["shop-1"], "override": True, "comment": "probe"})
    server.ok("ann", "PUT", SHOP + "drafts/planned?plan=" + quote(json.dumps({"steps": ["1", "all"]})), "slow")
    server.ok("ann", "PUT", "namespaces/purged/keys/a", "1")
    server.ok("ann", "DELETE", "namespaces/purged/keys/a")
    server.ok("ann", "DELETE", "namespaces/purged")
    server.ok("ann", "POST", "memory/free", {"namespace": "purged"})


def webhooks(server):
    """Leaves one event delivered and one queued."""
    url = serve(lambda path: (200 if path == "/up" else 503, {}))
    for name in "up", "down":
        server.ok("ann", "POST", "webhooks", {"name": name, "url": f"{url}/{name}", "namespaces": ["hooked"]})
    server.ok("ann", "PUT", "namespaces/hooked/keys/a", "1")
    server.until("the event is delivered",
                 lambda: any(hook["delivered"] for hook in server.ok("ann", "GET", "webhooks")["webhooks"]))
    if server.since(POLICIES):
        server.ok("ann", "POST", "webhooks", {"name": "chat", "url": url + "/up", "namespaces": ["quiet"],
                                              "format": "slack", "authorization": "Bearer 1"})


def policies(server):
    server.ok("ann", "PUT", "namespaces/staged/keys/a", "1")
    server.ok("ann", "PUT", "namespaces/staged/settings", {"rolloutRequired": True, "rolloutPlan": {
        "steps": ["1", "50%", "all"], "holdMs": 60_000, "onHarm": "pause", "exclude": ["batch"]}})
    server.ok("ann", "POST", "namespaces/staged/releases", changes(a="2") | {"override": True, "comment": "incident"})
    server.ok("ann", "POST", SHOP + "drafts", changes(declined="1", with_it="2") | {"comment": "both"})
    review(server, "declines", "declined", comment="too high")
    server.ok("token ci", "POST", "leases", {"ttlMs": DAY_MS})


def reviews(server):
    server.ok("ann", "POST", SHOP + "drafts", changes(first="1", second="2") | {"comment": "a review request"})
    review(server, "approvals", "first", "second")
    server.ok("ann", "POST", SHOP + "descriptions", {"changes": [{"key": "limit", "description": "Per day"}]})
    server.ok("ann", "POST", "namespaces/plain/claims", {"keys": ["limit"]})
    server.ok("ann", "PUT", "namespaces/staged/settings", {"rolloutOverlays": True})
    token = add_token(server, "ann", "rotated", roles=["reader:shop", "scope:prod"])
    rotated = server.ok("ann", "POST", f"access/tokens/{token['id']}/rotate", {})
    server.credentials["token rotated, new secret"] = {"Authorization": "Bearer " + rotated["token"]}
    server.ok("admin", "POST", "cluster/backup", {})


def responses(server):
    """Returns the response to each read that the commit supports, by path."""
    routes = re.findall(r"^  /api/v1/(\S+):", server.ok("admin", "GET", "/openapi.yaml").decode(), re.MULTILINE)
    shown = {}

    def get(route, *values):
        if route.split("?")[0] not in routes:
            return {}
        path = re.sub(r"{\w+}", "{}", route).format(*(quote(str(value)) for value in values))
        shown[path] = server.ok("admin", "GET", path)
        return shown[path]

    for namespace in get("namespaces")["namespaces"]:
        name = namespace["name"]
        for route in "deleted", "settings", "formats", "descriptions":
            get("namespaces/{namespace}/" + route, name)
        for route, item, field in [("keys", "{key}", "key"), ("releases", "{release}", "number"),
                                   ("gray", "{number}", "number"), ("drafts", "{key}", "key"),
                                   ("rollouts", "{number}", "number")]:
            for one in get("namespaces/{namespace}/" + route, name).get(route, []):
                get(f"namespaces/{{namespace}}/{route}/{item}", name, one[field])
                if route == "keys":
                    get("namespaces/{namespace}/history/{key}", name, one[field])
    for namespace, key in ("plain", "removed"), ("plain", "late"), ("gone", "a"):
        get("namespaces/{namespace}/history/{key}", namespace, key)
    for route in ["tree?path=/snapshot/mode4-", "tree?path=/tail/mode4-", "sessions", "locks", "locks/forced-releases",
                  f"locks/history?fromMs=0&toMs={server.now() * 1000 + DAY_MS}", "access/users", "access/roles",
                  "access/tokens", "webhooks", "access/audit?limit=1000"]:
        get(route)
    return shown
