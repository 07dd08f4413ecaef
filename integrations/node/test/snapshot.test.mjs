// Tests local snapshots.
import assert from "node:assert/strict";
import { mkdtempDisposableSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { API, api, LONG, runInstance, scenario, startGray, status, until } from "./support.mjs";

const NOWHERE = "http://127.0.0.1:1";

function withSnapshots(title, body) {
  scenario(title, async (fixture) => {
    using parent = mkdtempDisposableSync(join(tmpdir(), "latchkey-"));
    const snapshotDir = join(parent.path, "snapshots");
    const { name, connect, publish } = fixture;
    const start = (url = API, atMost = LONG) => connect(url, { snapshotDir, labels: { zone: "a" } }).view(name).ready(atMost);
    const saved = async () => {
      const view = await start(NOWHERE, 0);
      await view.close();
      return JSON.stringify(view.snapshot());
    };
    const files = () => readdirSync(snapshotDir).map((file) => join(snapshotDir, file));
    await publish("batch", "20");
    await body({ ...fixture, snapshotDir, start, saved, files });
  });
}

withSnapshots("a view starts during an outage or a denial, and catches up", async (fixture) => {
  const { name, connect, proxy, publish, snapshotDir, start, saved, files } = fixture;
  await assert.rejects(connect(NOWHERE).view(name).ready(0), /LATCHKEY_SNAPSHOT_DIR/);
  const setup = `process.env.LATCHKEY_SNAPSHOT_DIR = ${JSON.stringify(snapshotDir)}`;
  await runInstance(name, "brief", "process.exit()", undefined, { setup });
  assert.deepEqual(files().map((file) => statSync(file).mode & 0o777), [0o600]);
  assert.equal(await saved(), '{"batch":"20"}');
  await publish("batch", "30");
  let response = status(401);
  await using view = await start(await proxy(() => response));
  assert.deepEqual([view.getInt("batch"), view.state, view.failure.status], [20, "STALE", 401]);
  response = undefined;
  await until(async () => view.state === "LIVE" && (await saved()) === '{"batch":"30"}');
});

withSnapshots("a refused value is not kept", async ({ publish, states, start, saved }) => {
  for (const use of [(view) => view.getInt("batch"), (view) => view.onChange((_, now) => BigInt(now.batch))]) {
    await publish("batch", "20");
    const view = await start();
    use(view);
    await states("applied");
    await publish("batch", "3O");
    await states("refused");
    await view.close();
    assert.equal(await saved(), '{"batch":"20"}');
  }
  const view = await start();
  await until(async () => (await saved()) === '{"batch":"3O"}');
  assert.throws(() => view.getInt("batch"));
  await view.close();
  assert.equal(await saved(), '{"batch":"20"}');
});

withSnapshots("it has published values instead of gray ones", async ({ name, publish, states, start, saved }) => {
  await publish("old", "1");
  await startGray(name, { key: "batch", value: "9" }, { key: "new", value: "1" }, { key: "old", delete: true });
  await using view = await start();
  await states("gray");
  assert.deepEqual(view.snapshot(), { batch: "9", new: "1" });
  assert.equal(await saved(), '{"batch":"20","old":"1"}');
});

withSnapshots("a corrupt file is ignored and replaced", async ({ start, saved, files, logged }) => {
  await (await start()).close();
  const file = files().find((each) => each.endsWith(".gz"));
  writeFileSync(file, readFileSync(file).subarray(0, -5));
  await assert.rejects(saved(), { name: "UnavailableError" });
  assert.match(String(logged), /ignoring the local snapshot/);
  await (await start()).close();
  assert.equal(await saved(), '{"batch":"20"}');
});

withSnapshots("its keys vanish only by a deletion", async ({ name, proxy, start }) => {
  await (await start()).close();
  await api("POST", `namespaces/${name}/releases`, { changes: [{ key: "batch", delete: true }] });
  const requests = [];
  await using view = await start(await proxy((request) => void requests.push(request)));
  assert.deepEqual(view.snapshot(), {});
  assert.match(String(requests), /"held":\["batch"\]/);
});
