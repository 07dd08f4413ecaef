// Tests how the exit of a process is reported.
import assert from "node:assert/strict";
import { api, grayReports, runInstance, scenario, startGray } from "./support.mjs";

scenario("a termination signal is a clean exit, also if a framework handles it", async ({ name, publish }) => {
  await publish("key", "1");
  const resend = "process.kill(process.pid, signal)";
  for (const [code, signal, outcome = signal] of [
    ["", "SIGTERM"],
    ["", "SIGINT"],
    [`process.once("SIGTERM", (signal) => ${resend})`, "SIGTERM"],
    [`process.once("SIGINT", (signal) => setTimeout(() => ${resend}, 20))`, "SIGINT"],
    [`process.once("SIGTERM", () => setTimeout(console.log, 20, "send a second signal"))`, "SIGTERM"],
    [`process.on("SIGINT", () => setTimeout(process.exit, 20, 0))`, "SIGINT", 0],
  ]) {
    assert.equal(await runInstance(name, "stopped", code, signal), outcome, code);
    assert.deepEqual((await api("GET", `namespaces/${name}/delivery`)).clients, [], code);
  }
});

scenario("an uncaught error or a failure status is a crash", async ({ name, publish, states }) => {
  await publish("key", "1");
  const programs = [
    "Promise.reject(new Error())",
    "process.exit(1)",
    "await using disposed = client; throw new Error()",
    "process.exitCode = 1; await client.close()",
    `process.on("uncaughtException", () => client.close()); setImmediate(() => { throw new Error(); })`,
  ];
  for (const [index, code] of programs.entries()) await runInstance(name, `crashed-${index}`, code);
  await states(...programs.map(() => "offline"));
});

scenario("a crash rejects the gray values", async ({ name, publish }) => {
  await publish("key", "1");
  await startGray(name, { key: "key", delete: true });
  assert.equal(await runInstance(name, "canary", "throw new Error()"), 1);
  assert.match(await grayReports(name), / key$/);
});

scenario("the exit releases a lock, unless its work can continue", async ({ name, proxy }) => {
  for (const [index, [code, released]] of [
    ["", true],
    ["process.on('SIGTERM', () => process.exit())", true],
    ["(await import('node:child_process')).spawn('cat')", false],
    ["(await import('node:child_process')).spawn('cat').unref()", false],
    ["process.on('SIGTERM', () => { stat('.', Date); process.exit() })", false],
    ["process.on('SIGTERM', () => process.exit()).on('exit', () => process.kill(process.pid, 'SIGKILL'))", false],
    ["await once(new Worker('setInterval(Date, 99)', { eval: true, execArgv: [] }), 'online')", false],
  ].entries()) {
    const requests = [];
    const url = await proxy((request) => void requests.push(request));
    const setup = "import { stat } from 'node:fs'; import { once } from 'node:events'; import { Worker } from 'node:worker_threads'";
    const hold = `await client.lock("${name}-${index}").acquire(); setInterval(Date, 99); ${code}`;
    await runInstance(name, "worker", hold, "SIGTERM", { setup, url });
    assert.equal(requests.some((request) => request.startsWith("DELETE")), released, code);
  }
});
