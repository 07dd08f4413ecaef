// The Node.js application of the growth benchmark. Performs its task for each line of its input.
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

const [library, task, namespace] = process.argv.slice(2);
const { Client } = await import(library);
const client = new Client();
const view = task === "change" ? await client.view(namespace).ready(120_000) : null;

for await (const line of createInterface({ input: process.stdin })) {
  if (view) {
    await client.publish(`${namespace}/probe`, line);
    while (view.get("probe") !== line) await sleep(1);
  } else if (task === "load") {
    await (await client.view(namespace).ready(120_000)).close();
  } else {
    await client.withLock(`${namespace}/own`, async () => {});
  }
  console.log("done");
}
