// Calls every operation through a client that openapi-typescript generates from openapi.yaml.
import createClient from "openapi-fetch";
import type { components, paths } from "./schema.js";

declare const process: { argv: string[]; exit(code: number): never };

type Schemas = components["schemas"];

const client = createClient<paths>({ baseUrl: process.argv[2] ?? "" });

/** Values are sent verbatim, not as JSON. */
const plain = { bodySerializer: (value: string) => value, headers: { "Content-Type": "text/plain" } };

interface Answer<T> {
  data?: T;
  error?: Schemas["Problem"] | Schemas["Ready"];
  response: Response;
}

function expect(right: boolean, what: string): asserts right {
  if (!right) throw new Error(what);
}

async function done<T>(sent: Promise<Answer<T>>): Promise<NonNullable<T>> {
  const { data, error, response } = await sent;
  expect(data !== undefined && data !== null, `${response.status} ${response.url}: ${JSON.stringify(error)}`);
  return data;
}

async function empty(sent: Promise<Answer<unknown>>): Promise<void> {
  const { error, response } = await sent;
  expect(response.status === 204, `${response.status} ${response.url}: ${JSON.stringify(error)}`);
}

/** For operations that a single server without users or an identity provider must reject. */
async function refused(status: number, sent: Promise<Answer<unknown>>): Promise<void> {
  const { error, response } = await sent;
  expect(response.status === status, `${response.status} in place of ${status} ${response.url}`);
  expect(error !== undefined && "detail" in error, `no problem from ${response.url}`);
}

interface Sent<T> {
  event: string;
  data: T;
}

/** Reads a stream up to the first event of that name. */
async function first<T>(event: string, stream: ReadableStream<Uint8Array>, meanwhile?: () => Promise<unknown>): Promise<Sent<T>> {
  let text = "";
  for await (const bytes of stream.pipeThrough(new TextDecoderStream() as never) as unknown as AsyncIterable<string>) {
    if (text === "") await meanwhile?.();
    text += bytes;
    const found = text.split("\n\n").slice(0, -1).find((one) => one.includes(`event: ${event}\n`));
    if (found) return { event, data: JSON.parse(/^data: ?(.*)$/m.exec(found)?.[1] ?? "") };
  }
  throw new Error(`the stream ended without ${event}: ${text}`);
}

async function configuration() {
  const namespace = "app";
  const path = { namespace, key: "a b/größe" };
  const asQuery = { path: { namespace }, query: { key: "a b/größe" } };
  await done(client.PUT("/api/v1/namespaces/{namespace}", { params: { path: { namespace } } }));
  const made = await done(
    client.PUT("/api/v1/namespaces/{namespace}/keys/{key}", {
      ...plain,
      params: { path, header: { "If-None-Match": "*", "Latchkey-Author": "ann" } },
      body: "one",
    }),
  );
  expect(made.version === 1 && made.author === "ann", "the first version is ann's");
  const changed = await done(
    client.PUT("/api/v1/namespaces/{namespace}/value", {
      ...plain,
      params: { ...asQuery, header: { "If-Match": '"1"' } },
      body: "two",
    }),
  );
  expect(changed.changed, "a new version");
  const read = await done(client.GET("/api/v1/namespaces/{namespace}/keys/{key}", { params: { path } }));
  expect(typeof read !== "string" && read.value === "two", "the value with its revision");
  const text = await done(
    client.GET("/api/v1/namespaces/{namespace}/value", {
      params: { ...asQuery, query: { ...asQuery.query, raw: "" } },
      parseAs: "text",
    }),
  );
  expect(text === "two", "the value alone");
  const page = await done(client.GET("/api/v1/namespaces/{namespace}/keys", { params: { path: { namespace }, query: { limit: 1 } } }));
  expect(page.keys[0]?.key === "a b/größe", "the key is listed");
  const history = await done(client.GET("/api/v1/namespaces/{namespace}/history/{key}", { params: { path } }));
  expect("revisions" in history && history.revisions.length === 2, "two versions");
  const old = await done(
    client.GET("/api/v1/namespaces/{namespace}/history", { params: { ...asQuery, query: { ...asQuery.query, version: 1 } } }),
  );
  expect("value" in old && old.value === "one", "the old value");
  await done(client.POST("/api/v1/namespaces/{namespace}/rollback/{key}", { params: { path }, body: { version: 1 } }));
  await done(client.POST("/api/v1/namespaces/{namespace}/rollback", { params: asQuery, body: { version: 2 } }));
  const stream = await done(
    client.GET("/api/v1/namespaces/{namespace}/events", { params: { path: { namespace } }, parseAs: "stream" }),
  );
  const put = await first<Schemas["PutEvent"]>("put", stream, () =>
    client.PUT("/api/v1/namespaces/{namespace}/keys/{key}", { ...plain, params: { path }, body: "three" }),
  );
  expect(put.data.value === "three", "the change is told");
  const formats = await done(
    client.PUT("/api/v1/namespaces/{namespace}/formats", {
      params: { path: { namespace } },
      body: { check: "refuse", keys: { "teams/*": { format: "yaml" } } },
    }),
  );
  expect(formats.check === "refuse", "the formats are set");
  await done(client.GET("/api/v1/namespaces/{namespace}/formats", { params: { path: { namespace } } }));
  await done(client.DELETE("/api/v1/namespaces/{namespace}/keys/{key}", { params: { path } }));
  await refused(404, client.DELETE("/api/v1/namespaces/{namespace}/value", { params: asQuery }));
  const deleted = await done(client.GET("/api/v1/namespaces/{namespace}/deleted", { params: { path: { namespace } } }));
  expect(deleted.keys.length === 1, "it can be brought back");
  await empty(client.DELETE("/api/v1/namespaces/{namespace}", { params: { path: { namespace } } }));
  const left = await done(client.GET("/api/v1/namespaces"));
  expect(left.namespaces.length === 0, "no namespace is left");
}

async function releases() {
  const of = { path: { namespace: "shop" } };
  const changes = [{ key: "pool.max", value: "30" }];
  const firstRelease = await done(client.POST("/api/v1/namespaces/{namespace}/releases", { params: of, body: { changes } }));
  expect("number" in firstRelease && firstRelease.number === 1, "the first release");
  expect((await done(client.GET("/api/v1/namespaces/{namespace}/releases", { params: of }))).releases.length === 1, "one release");
  const release = { path: { namespace: "shop", release: 1 } };
  await done(client.GET("/api/v1/namespaces/{namespace}/releases/{release}", { params: release }));
  const { entries } = await done(client.GET("/api/v1/namespaces/{namespace}/values", { params: { ...of, query: { at: "1" } } }));
  expect(entries.length === 1, "the value");
  const key = { path: { namespace: "shop", key: "pool.max" } };
  await done(client.PUT("/api/v1/namespaces/{namespace}/drafts/{key}", { ...plain, params: key, body: "40" }));
  await done(client.GET("/api/v1/namespaces/{namespace}/drafts/{key}", { params: key }));
  expect((await done(client.GET("/api/v1/namespaces/{namespace}/drafts", { params: of }))).drafts.length === 1, "the draft");
  const drafts = [{ key: "pool.max", version: 1 }];
  await refused(403, client.POST("/api/v1/namespaces/{namespace}/approvals", { params: of, body: { drafts } }));
  await refused(403, client.POST("/api/v1/namespaces/{namespace}/declines", { params: of, body: { drafts, comment: "too high" } }));
  const replacement = { changes: [{ key: "pool.max", value: "41" }], versions: { "pool.max": 1 } };
  await done(client.POST("/api/v1/namespaces/{namespace}/drafts", { params: of, body: replacement }));
  await done(client.POST("/api/v1/namespaces/{namespace}/values", { params: of, body: { keys: ["pool.max"] } }));
  await done(client.POST("/api/v1/namespaces/{namespace}/split", { params: of, body: { fileName: ".env", contentBase64: "QT0x" } }));
  await done(client.POST("/api/v1/namespaces/{namespace}/join", { params: of, body: { format: "env", keys: [{ key: "A", valueBase64: "MQ==" }] } }));
  expect((await done(client.GET("/api/v1/attention"))).reviews.length === 0, "no review is required");
  await done(client.GET("/api/v1/instances"));
  await empty(client.DELETE("/api/v1/namespaces/{namespace}/drafts/{key}", { params: key }));
  const window = { params: { ...key, query: { window: "000000000000000a" } } };
  const open = await done(client.PUT("/api/v1/namespaces/{namespace}/editors/{key}", window));
  expect(open.others.length === 0, "nobody else has it open");
  await empty(client.DELETE("/api/v1/namespaces/{namespace}/editors/{key}", window));
  const settings = await done(client.PUT("/api/v1/namespaces/{namespace}/settings", { params: of, body: { description: "a shop" } }));
  expect(settings.description === "a shop", "its description");
  await done(client.GET("/api/v1/namespaces/{namespace}/settings", { params: of }));
  expect((await done(client.GET("/api/v1/search", { params: { query: { q: "POOL" } } }))).found.length === 1, "it is found");
  const delivery = await done(client.GET("/api/v1/namespaces/{namespace}/delivery", { params: of }));
  expect(delivery.clients.length === 0, "nobody follows it");
  const inEffect = await done(client.POST("/api/v1/namespaces/{namespace}/delivery", { params: of, body: {} }));
  expect(inEffect.verdict === delivery.verdict, "both requests get one verdict");
  const followers = await done(client.GET("/api/v1/namespaces/{namespace}/clients", { params: of }));
  expect(followers.applied === 0, "nobody follows anything");
  await done(client.POST("/api/v1/namespaces/{namespace}/subscriptions", { params: of, body: { id: "typescript", sequence: 1, instance: "a" } }));
  const since = await done(client.GET("/api/v1/namespaces/{namespace}/changes", { params: { ...of, query: { waitMs: 1 } } }));
  expect(since.changes.length === 0 && !since.restart, "where to begin");
  const gray = { percent: 10, changes: [{ key: "pool.max", value: "50" }] };
  const tried = await done(client.POST("/api/v1/namespaces/{namespace}/gray", { params: of, body: gray }));
  expect("number" in tried && tried.percent === 10, "it has begun");
  const one = { path: { namespace: "shop", number: 1 } };
  await done(client.PUT("/api/v1/namespaces/{namespace}/gray/{number}", { params: one, body: { percent: 20 } }));
  expect((await done(client.GET("/api/v1/namespaces/{namespace}/gray", { params: of }))).gray.length === 1, "one gray release");
  expect((await done(client.GET("/api/v1/namespaces/{namespace}/gray/{number}", { params: one }))).changes.length === 1, "its values");
  await done(client.POST("/api/v1/namespaces/{namespace}/gray/{number}/promote", { params: one, body: { comment: "it went well" } }));
  await refused(404, client.DELETE("/api/v1/namespaces/{namespace}/gray/{number}", { params: one }));
  const rollout = await done(client.POST("/api/v1/namespaces/{namespace}/rollouts", { params: of, body: { steps: ["1", "all"], changes: gray.changes } }));
  expect("number" in rollout && rollout.number === 1 && rollout.active, "the rollout has started");
  await done(client.POST("/api/v1/namespaces/{namespace}/rollouts/{number}/pause", { params: one, body: {} }));
  await done(client.POST("/api/v1/namespaces/{namespace}/rollouts/{number}/resume", { params: one, body: {} }));
  await done(client.POST("/api/v1/namespaces/{namespace}/rollouts/{number}/abort", { params: one, body: { comment: "not now" } }));
  expect((await done(client.GET("/api/v1/namespaces/{namespace}/rollouts/{number}", { params: one }))).state === "aborted", "its outcome");
  expect((await done(client.GET("/api/v1/namespaces/{namespace}/rollouts", { params: of }))).rollouts.length === 1, "one rollout");
  expect((await done(client.POST("/api/v1/namespaces/{namespace}/claims", { params: of, body: {} }))).claim > 0, "a claim");
  await empty(client.POST("/api/v1/namespaces/{namespace}/descriptions", { params: of, body: { changes: [{ key: "none", description: "" }] } }));
  expect((await done(client.GET("/api/v1/namespaces/{namespace}/descriptions", { params: of }))).descriptions.length === 0, "no description");
  const retried = await done(client.POST("/api/v1/namespaces/{namespace}/rollouts/{number}/retry", { params: one, body: {} }));
  const second = { path: { namespace: "shop", number: retried.number } };
  await done(client.POST("/api/v1/namespaces/{namespace}/rollouts/{number}/abort", { params: second, body: {} }));
  await refused(409, client.POST("/api/v1/namespaces/{namespace}/rollouts/{number}/repeat", { params: second, body: {} }));
  await refused(409, client.POST("/api/v1/namespaces/{namespace}/rollouts/{number}/promote", { params: second, body: {} }));
  await done(client.POST("/api/v1/namespaces/{namespace}/releases/{release}/undo", { params: { path: { namespace: "shop", release: 2 } }, body: {} }));
  await done(client.POST("/api/v1/namespaces/{namespace}/property-changes", { params: of, body: { key: "app.yaml", after: "a: 1" } }));
  await done(client.POST("/api/v1/namespaces/{namespace}/plan", { params: of, body: { at: "2" } }));
  await done(client.POST("/api/v1/namespaces/{namespace}/plan/parts", { params: of, body: { changes: [{ key: "a", bytes: 1 }] } }));
  await done(client.POST("/api/v1/namespaces/{namespace}/preflight", { params: of, body: { at: "2" } }));
  await done(client.POST("/api/v1/namespaces/{namespace}/restore", { params: of, body: { at: "2" } }));
}

async function locks() {
  const { lease } = await done(client.POST("/api/v1/leases", { body: { ttlMs: 40_000 } }));
  const hold = await done(client.POST("/api/v1/locks/acquire/{lock}", { params: { path: { lock: "orders/42" } }, body: { lease } }));
  await done(client.PUT("/api/v1/leases/{lease}/keep-alive", { params: { path: { lease } } }));
  const held = await done(client.GET("/api/v1/leases/{lease}", { params: { path: { lease } } }));
  expect(held.locks[0]?.granted === true, "the lease holds the lock");
  const token = hold.token;
  await done(client.POST("/api/v1/locks/release/{lock}", { params: { path: { lock: "orders/42" } }, body: { lease, token } }));
  const query = { lock: "orders/43" };
  const again = await done(client.POST("/api/v1/locks/acquire", { params: { query }, body: { lease, waitMs: 10, shared: true } }));
  await done(client.POST("/api/v1/locks/release", { params: { query }, body: { lease, token: again.token } }));
  const leads = await done(
    client.POST("/api/v1/elections/campaign/{election}", { params: { path: { election: "scheduler" } }, body: { lease } }),
  );
  await done(
    client.POST("/api/v1/elections/resign/{election}", { params: { path: { election: "scheduler" } }, body: { lease, token: leads.token } }),
  );
  const election = { query: { election: "scheduler" } };
  const next = await done(client.POST("/api/v1/elections/campaign", { params: election, body: { lease } }));
  await done(client.POST("/api/v1/elections/resign", { params: election, body: { lease, token: next.token } }));
  const { path, entry, token: taken } = await done(
    client.POST("/api/v1/locks/acquire/{lock}", { params: { path: { lock: "stuck" } }, body: { lease } }),
  );
  const all = await done(client.GET("/api/v1/locks"));
  expect(all.locks[0]?.holders[0]?.token === taken, "the lock is listed");
  await done(
    client.POST("/api/v1/locks/forced-releases", {
      params: { header: { "Latchkey-Author": "ann" } },
      body: { path, entry, token: taken, reason: "to see" },
    }),
  );
  const forced = await done(client.GET("/api/v1/locks/forced-releases"));
  expect(forced.forcedReleases[0]?.reason === "to see", "it is on record");
  expect((await done(client.GET("/api/v1/locks/history"))).servers.length === 1, "the history of one server");
  expect((await done(client.GET("/api/v1/locks/deadlocks"))).deadlocks.length === 0, "no deadlock");
  expect((await done(client.GET("/api/v1/services"))).services.length === 0, "no service is registered");
  const stream = await done(client.GET("/api/v1/locks/events", { parseAs: "stream" }));
  const news = await first<Schemas["DeadlocksEvent"]>("deadlocks", stream);
  expect(news.data.deadlocks.length === 0, "the stream says the same");
  await empty(client.DELETE("/api/v1/leases/{lease}", { params: { path: { lease } } }));
}

async function cluster() {
  const status = await done(client.GET("/api/v1/cluster"));
  expect(status.serving && status.leader === 1, "it serves");
  expect((await done(client.GET("/api/v1/ports"))).client !== 0, "it tells where the client port is");
  await done(client.PUT("/api/v1/cluster/members", { body: { members: [{ serverId: 1, address: "a:1" }] } }));
  await done(client.PUT("/api/v1/cluster/members/{serverId}", { params: { path: { serverId: 1 } }, body: { address: "a:1" } }));
  const observer = { address: "b:1", kind: "OBSERVER" } as const;
  const path = { serverId: 2 };
  const added = await done(client.PUT("/api/v1/cluster/members/{serverId}", { params: { path }, body: observer }));
  expect(added.members.length === 2, "an observer more");
  await done(client.DELETE("/api/v1/cluster/members/{serverId}", { params: { path } }));
  await done(client.POST("/api/v1/cluster/members", { body: { add: [{ serverId: 2, ...observer }] } }));
  const { members } = await done(client.GET("/api/v1/cluster/members"));
  expect(members[1]?.kind === "OBSERVER", "the observer is back");
  await done(client.POST("/api/v1/cluster/members", { body: { remove: [2] } }));
  const leader = await done(client.POST("/api/v1/cluster/leader", { body: { serverId: 1 } }));
  expect(leader.leader === 1, "it leads already");
  const { data, response } = await client.GET("/api/v1/cluster/backup", { parseAs: "arrayBuffer" });
  expect(data !== undefined && data.byteLength > 100 && response.headers.has("Latchkey-Zxid"), "a backup");
  expect((await client.POST("/api/v1/cluster/backup", { body: {} })).response.status === 204, "a confirmed backup");
  expect((await done(client.GET("/api/v1/clusters"))).clusters.length === 0, "no other clusters");
  const elsewhere = { params: { path: { cluster: "staging", operation: "namespaces" } } };
  await refused(404, client.GET("/api/v1/clusters/{cluster}/{operation}", elsewhere));
  await refused(404, client.PUT("/api/v1/clusters/{cluster}/{operation}", elsewhere));
  await refused(404, client.POST("/api/v1/clusters/{cluster}/{operation}", { ...elsewhere, body: {} }));
  await refused(404, client.DELETE("/api/v1/clusters/{cluster}/{operation}", elsewhere));
  await done(client.GET("/api/v1/sessions"));
  await refused(404, client.DELETE("/api/v1/sessions/{session}", { params: { path: { session: "0x1" } } }));
  await done(client.GET("/api/v1/memory"));
  await done(client.POST("/api/v1/locks/clear", { body: { prefix: "unused", reason: "a test" } }));
  await done(client.POST("/api/v1/memory/free", { body: { dryRun: true } }));
  const { events } = await done(client.GET("/api/v1/cluster/timeline", { params: { query: { limit: 5 } } }));
  expect(events.length > 0, "something has happened");
  expect((await done(client.GET("/api/v1/cluster/figures"))).stepMs > 0, "figures");
  expect((await done(client.GET("/api/v1/tree"))).kind === "PERSISTENT", "the root");
  expect((await done(client.GET("/api/v1/tree/watches"))).complete, "all watches");
  const node = { query: { path: "/made-here" } };
  await empty(client.PUT("/api/v1/tree", { params: node, body: "a", ...plain }));
  const { copied } = await done(client.POST("/api/v1/tree/copy", { body: { from: "/made-here", to: "/copied-here" } }));
  expect(copied === 1, "a copy of one znode");
  await empty(client.DELETE("/api/v1/tree", { params: { query: { path: "/copied-here" } } }));
  await empty(client.DELETE("/api/v1/tree", { params: node }));
}

async function health() {
  expect((await done(client.GET("/livez"))).live, "it lives");
  await done(client.GET("/readyz", { params: { query: { verbose: "" } } }));
  await done(client.GET("/healthz"));
  expect((await done(client.GET("/metrics", { parseAs: "text" }))).includes("latchkey_"), "metrics");
  await done(client.GET("/commands", { parseAs: "text" }));
  const answer = await done(client.GET("/commands/{command}", { params: { path: { command: "ruok" } } }));
  expect(answer.command === "ruok", "ruok");
  expect((await done(client.GET("/openapi.yaml", { parseAs: "text" }))).startsWith("openapi: 3"), "the document");
}

/** Runs last, because creating the first user enables authentication. */
async function access() {
  expect(!(await done(client.GET("/api/v1/access/me"))).signInRequired, "there are no users");
  await refused(404, client.GET("/api/v1/access/provider"));
  const callback = await client.GET("/api/v1/access/callback", { params: { query: { code: "c", state: "s" } } });
  expect(callback.response.status === 404, "no identity provider is configured");
  const password = "a long password";
  await done(client.PUT("/api/v1/access/users/{user}", { params: { path: { user: "ann" } }, body: { password, roles: ["admin"] } }));
  await done(client.POST("/api/v1/access/sign-in", { body: { user: "ann", password } }));
  await empty(client.POST("/api/v1/access/sign-out", { body: {} }));
  client.use({
    onRequest({ request }) {
      request.headers.set("Authorization", `Basic ${btoa(`ann:${password}`)}`);
    },
  });
  const signOut = client.POST("/api/v1/access/users/{user}/sign-out", { params: { path: { user: "ann" } }, body: {} });
  expect((await done(signOut)).users.some((one) => one.name === "ann"), "she may sign in again");
  await done(client.PUT("/api/v1/access/users/{user}", { params: { path: { user: "ben" } }, body: { password } }));
  expect((await done(client.GET("/api/v1/access/users"))).users.length === 2, "two users");
  await empty(client.DELETE("/api/v1/access/users/{user}", { params: { path: { user: "ben" }, query: { withTokens: true } } }));
  const role = { path: { role: "orders" } };
  await done(client.PUT("/api/v1/access/roles/{role}", { params: role, body: { rules: ["read orders/"] } }));
  const { roles } = await done(client.GET("/api/v1/access/roles"));
  expect(roles.some((one) => one.name === "orders"), "the role");
  await empty(client.DELETE("/api/v1/access/roles/{role}", { params: role }));
  const token = await done(client.POST("/api/v1/access/tokens", { body: { name: "shop", roles: ["viewer"] } }));
  expect((await done(client.GET("/api/v1/access/tokens"))).tokens.length === 1, "the token");
  const rotated = await done(client.POST("/api/v1/access/tokens/{token}/rotate", { params: { path: { token: token.id } }, body: { overlapMs: 60_000, neverExpires: false } }));
  expect(rotated.id === token.id, "the rotated token");
  await empty(client.DELETE("/api/v1/access/tokens/{token}/overlap", { params: { path: { token: token.id } } }));
  await empty(client.DELETE("/api/v1/access/tokens/{token}", { params: { path: { token: token.id } } }));
  const decision = await done(client.GET("/api/v1/access/explain", { params: { query: { verb: "write", target: "orders/pool.max" } } }));
  expect(decision.allowed, "ann may");
  await done(client.GET("/api/v1/access/audit", { params: { query: { limit: 10 } } }));
  await empty(client.PUT("/api/v1/access/me/password", { body: { old: password, new: "another password" } }));
}

/** The receiver is the server under test, which does not accept events. */
async function webhooks(): Promise<void> {
  const body = { name: "ci", url: `${process.argv[2]}/livez`, events: ["release"] };
  expect((await done(client.POST("/api/v1/webhooks", { body }))).secret !== undefined, "the secret");
  expect((await done(client.GET("/api/v1/webhooks"))).webhooks.length === 1, "the webhook");
  const params = { path: { webhook: "ci" } };
  const result = await done(client.POST("/api/v1/webhooks/{webhook}/test", { params, body: {} }));
  expect(!result.delivered, "the test event is rejected");
  await empty(client.DELETE("/api/v1/webhooks/{webhook}", { params }));
}

await configuration();
await releases();
await locks();
await cluster();
await health();
await webhooks();
await access();
console.log("every operation was called");
process.exit(0); // streams are still open
