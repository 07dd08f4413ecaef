// Reads a value under a lock with the installed package. The argument is the server's URL.
import { Client } from "latchkey";

const client = new Client(process.argv[2], { application: "release-check" });
const orders = await client.view("orders").ready();
await client.withLock("report", (lease) => {
  console.log(`pool.max=${orders.getInt("pool.max", 0)} token=${lease.token}`);
});
await client.close();
