// The compiler checks each name against the Node.js library's type declarations; running this file checks it against the library.
import { Client, Election, Leadership, LeaseLostError, Lease, Lock, UnavailableError, View } from "latchkey";

function has<T>(kind: { prototype: T }, ...names: (keyof T)[]): void {
  for (const name of names) {
    if (!(name in (kind.prototype as object))) throw new Error(`${String(name)} is declared, but not there`);
  }
}

has(Client, "token", "lock", "withLock", "election", "view", "read", "publish", "close");
has(Lock, "acquire", "tryAcquire", "withLock");
has(Lease, "signal", "valid", "remaining", "ensureValid", "onLost", "release");
has(Election, "lead", "campaign", "leader");
has(Leadership, "epoch", "resign", "valid");
has(View, "ready", "get", "getBytes", "snapshot", "onChange", "close");
has(View, "state", "getInt", "getNumber", "getBoolean", "getDuration", "getJson", "refuse", "accept");
has(UnavailableError, "message");
for (const kind of [Client, Lease, Leadership, View]) has<Disposable & AsyncDisposable>(kind, Symbol.dispose, Symbol.asyncDispose);

/** Typical usage, which is type-checked but never called. */
export async function worker(client: Client): Promise<string | undefined> {
  await using lease = await client.lock("orders/42").tryAcquire(100);
  if (!lease) throw new LeaseLostError("held");
  lease.onLost((reason) => reason.length);
  const newer: boolean = lease.token > 1n;
  using view = await client.view("orders").ready();
  view.onChange((before, now) => before["pool.max"] !== now["pool.max"]);
  return newer ? view.get("pool.max", "20") : view.get("pool.max");
}
