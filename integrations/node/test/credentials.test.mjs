// Tests against the server in LATCHKEY_SECURED_API, on which they create a user with LATCHKEY_SECURED_ADMIN_KEY.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { Client } from "../latchkey.mjs";
import { LONG, until } from "./support.mjs";

const { LATCHKEY_SECURED_API: API, LATCHKEY_SECURED_ADMIN_KEY: KEY } = process.env;

async function admin(method, path, body) {
  const headers = { "Content-Type": "application/json", Authorization: "Bearer " + KEY };
  const request = { method, headers, body: body && JSON.stringify(body) };
  const response = await fetch(`${API}/api/v1/${path}`, request);
  const text = await response.text();
  assert.ok(response.ok, text);
  return JSON.parse(text || "null");
}

/** A client with a token file, a view and a lock. */
class Application {
  name = "node-" + randomUUID();
  directory = mkdtempSync(join(tmpdir(), "latchkey-"));
  file = join(this.directory, "token");
  logged = [];
  logger = { warn: (line) => this.logged.push(line), error: (line) => this.logged.push(line) };

  async start() {
    this.first = await this.createToken();
    this.id = this.first.slice(3, 11);
    symlinkSync("..data/token", this.file);
    this.swapLink(this.first);
    await admin("PUT", `namespaces/${this.name}`);
    this.client = this.connect({ tokenFile: this.file });
    this.view = await this.client.view(this.name).ready(LONG);
    this.lease = await this.client.lock(this.name).acquire();
    await this.receives("first");
  }

  connect(options) {
    return new Client(API, { sessionTimeout: 30_000, retryTimeout: LONG, logger: this.logger, ...options });
  }

  async createToken() {
    return (await admin("POST", "access/tokens", { name: this.name, roles: ["admin"] })).token;
  }

  async rotate(overlapMs = 3_600_000) {
    return (await admin("POST", `access/tokens/${this.id}/rotate`, { overlapMs })).token;
  }

  swapLink(token) {
    const version = mkdtempSync(join(this.directory, "version-"));
    writeFileSync(join(version, "token"), token);
    symlinkSync(version, join(this.directory, "..new"));
    renameSync(join(this.directory, "..new"), join(this.directory, "..data"));
  }

  overwrite(token) {
    writeFileSync(this.file, token, { flag: "r+" });
  }

  rename(token) {
    writeFileSync(this.file + ".new", `\uFEFF${token}\r\n`, "utf16le");
    renameSync(this.file + ".new", this.file);
  }

  async receives(value) {
    await admin("POST", `namespaces/${this.name}/releases`, { changes: [{ key: "key", value }] });
    assert.equal((await this.client.read(this.name + "/key")).value, value);
    await until(() => this.view.get("key") === value);
  }

  async queue() {
    return (await admin("GET", `locks?path=/locks/${this.name}&consistency=linearizable`)).locks[0];
  }
}

const listed = async (id) => (await admin("GET", "access/tokens")).tokens.find((each) => each.id === id);

function scenario(title, body) {
  test(title, { skip: !API && "requires LATCHKEY_SECURED_API" }, async () => {
    const app = new Application();
    try {
      await app.start();
      await body(app);
    } finally {
      await app.client?.close();
      rmSync(app.directory, { recursive: true });
    }
  });
}

if (API) await admin("PUT", "access/users/node", { password: "correct horse", roles: ["admin"] });

scenario("a rotation keeps the lock, the queue position and the view", async (app) => {
  const waiter = app.client.lock(app.name).acquire();
  await until(async () => (await app.queue()).waiting === 1);
  const later = await app.client.election(app.name).campaign();
  for (const replace of ["swapLink", "overwrite", "rename"]) {
    app[replace](await app.rotate());
    await until(async () => (await listed(app.id)).overlap.sessions === 0);
    await admin("DELETE", `access/tokens/${app.id}/overlap`);
    await app.receives(replace);
  }
  assert.ok(app.lease.valid());
  assert.equal((await app.client.election(app.name).leader()).epoch, later.epoch);
  await app.lease.release();
  assert.ok((await waiter).token < later.epoch);
  assert.deepEqual(app.logged, []);
});

scenario("a rejected token is not reported as an outage", async (app) => {
  const rejected = (call) => assert.rejects(call, { name: "LatchkeyError", status: 401, message: /token/ });
  const waiter = rejected(app.client.lock(app.name).acquire());
  await until(async () => (await app.queue()).waiting === 1);
  await app.rotate(0);
  await until(() => app.view.state === "STALE");
  await rejected(Promise.reject(app.view.failure));
  await rejected(app.client.lock(app.name).tryAcquire());
  await rejected(app.client.view(app.name).ready(LONG));
  await rejected(app.client.election(app.name).lead(() => {}));
  await waiter;
});

scenario("an unusable file changes nothing", async (app) => {
  const contents = { "one line": "", complete: app.first.slice(0, 30), unknown: app.first.slice(0, 12).padEnd(61, "x") };
  for (const problem of [...Object.keys(contents), "cannot read"]) {
    if (problem in contents) app.rename(contents[problem]);
    else rmSync(app.file);
    await until(() => String(app.logged).includes(problem));
    await app.receives(problem);
  }
  assert.equal(app.logged.length, 4);
  assert.doesNotMatch(String(app.logged), /lk_/);
});

scenario("another token takes over the view but not the lease", async (app) => {
  const instances = async () => (await admin("GET", `namespaces/${app.name}/delivery`)).clients;
  const [before] = await instances();
  app.rename(await app.createToken());
  await until(async () => (await instances()).some((each) => each.identity !== before.identity));
  await app.receives("second");
  assert.equal((await instances()).length, 1);
  await app.lease.release();
  assert.ok(!(await app.queue())?.holders.length);
  assert.deepEqual(app.logged, []);
});

scenario("a client recovers from an invalid token", async (app) => {
  for (const name of ["rotated", "other"]) {
    const rotated = await app.rotate(0);
    await until(() => app.view.state === "STALE");
    app.rename(name === "rotated" ? rotated : await app.createToken());
    await app.receives(name);
    await app.client.lock(`${app.name}-${name}`).acquire();
  }
});

scenario("the file in the environment displaces no token", async (app) => {
  const key = app.name + "/key";
  process.env.LATCHKEY_TOKEN_FILE = app.file;
  try {
    assert.equal((await app.connect().read(key)).value, "first");
    await assert.rejects(app.connect({ token: "argument" }).read(key), { status: 401 });
    process.env.LATCHKEY_TOKEN = "variable";
    await assert.rejects(app.connect().read(key), { status: 401 });
  } finally {
    delete process.env.LATCHKEY_TOKEN_FILE;
    delete process.env.LATCHKEY_TOKEN;
  }
});

test("an unusable token or certificate file fails the creation of the client", (t) => {
  const directory = mkdtempSync(join(tmpdir(), "latchkey-"));
  t.after(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "empty"), "");
  writeFileSync(join(directory, "text"), "neither a token\nnor a certificate");
  assert.throws(() => new Client(API, { tokenFile: join(directory, "empty") }), /has no text/);
  const variables = { tokenFile: "LATCHKEY_TOKEN_FILE", certFile: "LATCHKEY_CERT", caFile: "LATCHKEY_CA" };
  for (const file of ["missing", "empty", "text", "."].map((name) => join(directory, name))) {
    const namesFile = (e) => e instanceof TypeError && e.message.includes(file);
    for (const [option, variable] of Object.entries(variables)) {
      assert.throws(() => new Client(API, { [option]: file }), namesFile, `${option} ${file}`);
      process.env[variable] = file;
      try {
        assert.throws(() => new Client(API), namesFile, `${variable} ${file}`);
      } finally {
        delete process.env[variable];
      }
    }
  }
});
