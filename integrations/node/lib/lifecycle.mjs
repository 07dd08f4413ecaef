// Handles the exit of the process.

import { constants } from "node:os";
import { isMainThread, Worker } from "node:worker_threads";
import { now, REQUEST_TIMEOUT, RESPONSE_GRACE } from "./concurrency.mjs";
import { describe } from "./errors.mjs";

const UNWIND_TIME = 10_000; // a process that outlives an uncaught exception by this long has survived it

/** Open leases. They are released when the process ends, so that waiters are not delayed. */
const openLeases = new Set();
const releaseAll = () => openLeases.forEach((lease) => lease.release());

export function trackLease(lease) {
  observeExit();
  openLeases.add(lease);
}

export function untrackLease(lease) {
  openLeases.delete(lease);
}

/** Open subscriptions. They report the exit of the process, so that a rollout can distinguish a crash from a stop. */
const openSubscriptions = new Set();
const CLEAN_EXIT_CODES = [0, 130, 143]; // success, SIGINT and SIGTERM
/** @type {NodeJS.Signals[]} */
const TERMINATION_SIGNALS = process.pid === 1 ? [] : ["SIGINT", "SIGTERM"]; // PID 1 has no default action
let uncaught = { time: -Infinity, failure: "" };
let observing = false;
let releasedAtExit = [];

const SEND_AND_NOTIFY = `
  const { requests, done } = require("node:worker_threads").workerData;
  const send = ({ url, address, options, body }) => new Promise((resolve, reject) => {
    if (address) options.lookup = (host, hints, found) => process.nextTick(found, null, [address]);
    require(new URL(url).protocol.slice(0, -1)).request(url, options, resolve).on("error", reject).end(body);
  });
  const finish = () => { Atomics.store(done, 0, 1); Atomics.notify(done, 0); };
  Promise.allSettled(requests.map(send)).then(finish);
  setTimeout(finish, ${RESPONSE_GRACE});`;

/**
 * Describes why the process is failing, or returns "" if it is not.
 * @param {number | string | null | undefined} code
 */
export function exitFailure(code = process.exitCode) {
  if (now() - uncaught.time < UNWIND_TIME) return uncaught.failure;
  return CLEAN_EXIT_CODES.includes(Number(code ?? 0)) ? "" : `the process exited with status ${code}`;
}

/** Whether a worker thread, a child process or a file operation could continue while this thread releases its locks. */
function mayStillWork() {
  if (!isMainThread || process.getActiveResourcesInfo().some((name) => name.startsWith("FSReq"))) return true;
  const report = /** @type {NodeJS.ProcessReport & {excludeNetwork: boolean}} */ (process.report);
  const { excludeNetwork } = report;
  report.excludeNetwork = true; // otherwise it resolves host names
  const { workers, libuv } = /** @type {{workers: unknown[], libuv: {type: string, is_active: boolean}[]}} */ (report.getReport());
  report.excludeNetwork = excludeNetwork;
  return workers.length > 0 || libuv.some((handle) => handle.type === "process" && handle.is_active);
}

const releasableLeases = () => (openLeases.size && !mayStillWork() ? [...openLeases] : []);

/**
 * Blocks, because the event loop does not run again once the process is exiting.
 * @param {{leaveRequests: (failure: string) => unknown[]}[]} leaving
 * @param {string} failure
 */
function leaveNow(leaving, failure = "") {
  const requests = leaving.flatMap((each) => each.leaveRequests(failure));
  if (!requests.length) return;
  const done = new Int32Array(new SharedArrayBuffer(4));
  try {
    new Worker(SEND_AND_NOTIFY, { eval: true, workerData: { requests, done }, execArgv: [], env: {} }).unref();
    Atomics.wait(done, 0, 0, REQUEST_TIMEOUT); // includes the start of the worker, which is slow on a busy host
  } catch (e) {
    console.warn(`latchkey: cannot report the exit: ${describe(e)}`); // for example, workers are not permitted
  }
}

/** @param {number} code */
function onExit(code) {
  releasedAtExit = releasableLeases(); // first, because the report starts a worker thread
  leaveNow([...openSubscriptions], exitFailure(code));
}

/** Wraps process.emit, because the application's exit listeners can still work under its locks. */
function observeExitEvent() {
  /** @type {import("node:events").EventEmitter} */
  const emitter = process;
  const emit = emitter.emit;
  emitter.emit = function (event, ...values) {
    const result = emit.call(this, event, ...values);
    if (event === "exit") leaveNow(releasedAtExit);
    return result;
  };
}

/**
 * Omits the message, which can contain a secret.
 * @param {unknown} error
 */
function onUncaught(error) {
  uncaught = { time: now(), failure: `the application failed with ${error instanceof Error ? error.name : "an error"}` };
}

/**
 * Stands in for the default action. It removes itself first, so that other listeners behave as they would alone.
 * @param {NodeJS.Signals} signal
 */
function onTermination(signal) {
  process.off(signal, onTermination);
  if (process.listenerCount(signal)) setImmediate(listenForTermination).unref();
  else process.kill(process.pid, signal);
}

function listenForTermination() {
  for (const signal of TERMINATION_SIGNALS) {
    if (!process.rawListeners(signal).includes(onTermination)) process.prependListener(signal, onTermination);
  }
}

/**
 * Wraps process.kill. After a graceful shutdown, frameworks such as NestJS remove their listener and send the signal
 * again, which terminates the process without any event.
 */
function observeKill() {
  const kill = process.kill;
  process.kill = (pid, signal) => {
    const sent = signal ?? "SIGTERM";
    const name = TERMINATION_SIGNALS.find((each) => sent === each || sent === constants.signals[each]);
    if (name && Number(pid) === process.pid && process.rawListeners(name).every((each) => each === onTermination)) {
      process.off(name, onTermination);
      leaveNow([...openSubscriptions, ...releasableLeases()], exitFailure(0));
    }
    return kill.call(process, pid, signal);
  };
}

/** The listeners stay, because removing one discards a signal that has arrived but has not been handled yet. */
function observeExit() {
  if (observing) return;
  observing = true;
  observeKill();
  observeExitEvent();
  process.on("beforeExit", releaseAll).on("exit", onExit).on("uncaughtExceptionMonitor", onUncaught);
  listenForTermination();
}

export function trackSubscription(subscription) {
  observeExit();
  openSubscriptions.add(subscription);
}

export function untrackSubscription(subscription) {
  openSubscriptions.delete(subscription);
}
