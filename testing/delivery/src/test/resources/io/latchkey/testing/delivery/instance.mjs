// An instance for RolloutIT. It never closes its client. Arguments: the servers, its name and the library.
const [servers, owner, library] = process.argv.slice(2);
const { Client } = await import(library);

// Some instances leave SIGTERM unhandled, and the others exit from a handler.
if (/^node-\d*[02468]\b/.test(owner)) process.on("SIGTERM", () => process.exit(0));

const view = await new Client(servers, { owner, application: "node" }).view("fleet").ready(300_000);

function apply() {
  const mode = view.get("mode");
  console.log("mode=" + mode);
  if (mode === "reject-node") throw new Error("unsupported mode");
  if (mode === "unhealthy-node") view.reportUnhealthy("errors");
  if (mode === "crash") setTimeout(() => JSON.parse(mode), 1000);
}

view.onChange(apply);
apply();
