// The Node.js application of the rehearsal. Workload.java describes its work and its output.
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";

const [ownLock, library] = process.argv.slice(2);
/** @type {typeof import("../../../../../integrations/node/latchkey.mjs")} */
const { Client } = await import(pathToFileURL(library).href);
const clock = process.hrtime.bigint;

/** @type {(kind: string, start: bigint, end: bigint, subject: string, detail: unknown) => void} */
const record = (kind, start, end, subject, detail) => console.log(`@ ${kind} ${start} ${end} ${subject} ${detail}`);

/**
 * @param {string} name
 * @param {number} millis
 * @param {() => Promise<import("../../../../../integrations/node/latchkey.mjs").Lease>} acquire
 */
async function cycle(name, millis, acquire) {
  for (;;) {
    await pause(200);
    const called = clock();
    try {
      const lease = await acquire();
      const start = clock();
      for (let now = start; Number(now - start) < millis * 1e6; await pause(50)) {
        now = clock();
        const valid = lease.valid();
        record(valid ? "HELD" : "LOST", start, now, name, lease.token);
        if (!valid) break;
      }
      await lease.release();
    } catch (error) {
      record("FAILED", called, clock(), name, error);
    }
  }
}

/** @param {string} key */
async function publish(key) {
  for (;;) {
    await pause(200);
    const start = clock();
    await client.publish(`status/${key}`, String(start)).then(
      () => record("WROTE", start, clock(), "publish", key),
      (error) => record("FAILED", start, clock(), "publish", error),
    );
  }
}

const client = new Client();
process.on("SIGTERM", () => client.close().then(() => process.exit(0)));
const view = await client.view("orders").ready();
setInterval(() => {
  record("READ", clock(), clock(), `${view.get("pool.max-size", "10")}/${view.get("pool.timeout", "5s")}`, view.state);
}, 50);
await Promise.all([
  publish(ownLock),
  cycle("orders/report", 10, () => client.lock("orders/report").acquire()),
  cycle("dispatcher", 10, () => client.election("dispatcher").campaign()),
  cycle(ownLock, Infinity, () => client.lock(ownLock).acquire()),
]);
