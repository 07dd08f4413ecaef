/**
 * Latchkey client for distributed locks, leader election and dynamic configuration. Requires only Node.js 26 or later.
 *
 *     const client = new Client("http://localhost:8080");
 *     await client.withLock("orders/42", (lease) => store.write(order, lease.token));
 *
 *     const orders = await client.view("orders").ready();
 *     orders.getInt("pool.max", 20); // reads from memory
 *
 * The API is documented in latchkey.d.cts. Times are in milliseconds.
 */

export { Client } from "./lib/client.mjs";
export { Election, Leadership } from "./lib/election.mjs";
export {
  CancelledError,
  InvalidValueError,
  LatchkeyError,
  LeaseLostError,
  LockTimeoutError,
  UnavailableError,
  VersionConflictError,
} from "./lib/errors.mjs";
export { Lease } from "./lib/lease.mjs";
export { Lock } from "./lib/lock.mjs";
export { View } from "./lib/view.mjs";
