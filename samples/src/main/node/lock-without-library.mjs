// Holds a lock through the HTTP API. Usage: node lock-without-library.mjs URL
import { setTimeout as pause } from "node:timers/promises";

const api = process.argv[2] + "/api/v1";
const ttlMs = 10_000; // the lock is released after this long without a keep-alive

/**
 * Returns the status and the body. Status 0 means no response; the request can be retried.
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 * @returns {Promise<[number, any]>}
 */
async function call(method, path, body, timeoutMs = 3000) {
  const headers = { "Content-Type": "application/json" };
  if (process.env.LATCHKEY_TOKEN) headers.Authorization = "Bearer " + process.env.LATCHKEY_TOKEN;
  const how = { method, headers, body: body && JSON.stringify(body), redirect: "manual" };
  try {
    const answer = await fetch(api + path, { ...how, signal: AbortSignal.timeout(timeoutMs) });
    const text = await answer.text();
    return [answer.status, answer.ok ? JSON.parse(text || "null") : (answer.headers.get("location") ?? text)];
  } catch (e) {
    return [0, e.cause?.message || e.message];
  }
}

/**
 * Runs work(lock) under the lock. Call lock.valid() before each step.
 * @param {string} name
 * @param {(lock: {token: string, keepAlive(): Promise<void>, valid(): boolean}) => Promise<unknown>} work
 */
async function withLock(name, work) {
  let lease, token;
  let until = 0;
  const valid = () => performance.now() < until;
  const keepAlive = async () => {
    const sent = performance.now();
    const [status, answer] = await call("PUT", `/leases/${lease}/keep-alive`);
    if (status === 200 && answer.locks.some((lock) => lock.token === token)) until = sent + ttlMs;
    else if (status === 200 || status === 410) until = 0; // the lock was force-released, or the lease expired
  };
  while (!valid()) {
    let status, answer;
    if (!lease) {
      [status, answer] = await call("POST", "/leases", { ttlMs });
      if (status === 201) lease = answer.lease;
    } else {
      // times out before the server does; the retry keeps its queue position
      const request = { lease, attempt: "1", waitMs: 20_000, owner: "worker.mjs" };
      [status, answer] = await call("POST", "/locks/acquire?lock=" + encodeURIComponent(name), request, 10_000);
      if (status === 200) {
        token = answer.token;
        await keepAlive(); // the wait may have been long
      }
    }
    if (status === 410) {
      lease = undefined; // the lease expired during an outage
    } else if (status === 0 || status >= 500) {
      console.error("waiting:", answer);
      await pause(500);
    } else if (status >= 300) {
      throw new Error(`${api} returned ${status}: ${answer}`);
    }
  }
  let over = false;
  (async () => {
    for (; !over; await pause(ttlMs / 5, 0, { ref: false })) await keepAlive();
  })();
  try {
    return await work({ token, keepAlive, valid });
  } finally {
    over = true;
    // Deleting the lease releases the lock. Otherwise it expires, which the servers record as a loss.
    if (valid()) await call("DELETE", `/leases/${lease}`);
  }
}

await withLock("nightly-report", async (lock) => {
  for (let page = 0; page < 3; page++) {
    if (!lock.valid()) throw new Error("the lock is lost: another process may hold it");
    console.log("page", page, "with token", lock.token);
  }
});
