// Prints a namespace after each release. Usage: node watch-without-library.mjs URL NAMESPACE
import { setTimeout as pause } from "node:timers/promises";

const api = `${process.argv[2]}/api/v1/namespaces/${encodeURIComponent(process.argv[3])}`;
const headers = process.env.LATCHKEY_TOKEN ? { Authorization: "Bearer " + process.env.LATCHKEY_TOKEN } : {};

/**
 * @param {string} what
 * @param {Record<string, any>} query
 */
async function get(what, query) {
  const how = { headers, redirect: "manual", signal: AbortSignal.timeout(15_000) };
  const answer = await fetch(`${api}/${what}?${new URLSearchParams(query)}`, how);
  if (answer.ok) return answer.json();
  const why = answer.headers.get("location") ?? (await answer.text());
  throw Object.assign(new Error(`${answer.status} ${why}`), { status: answer.status });
}

/**
 * Returns all entries and the zxid of their snapshot.
 * @param {string} moment
 */
async function load(moment) {
  let page = await get("values", { consistency: "linearizable" }).catch((e) => {
    if (e.status !== 404) throw e;
    return { entries: [], zxid: moment }; // the namespace does not exist
  });
  const { entries, zxid } = page;
  while (page.next !== undefined) {
    // further pages of the same snapshot
    page = await get("values", { consistency: "linearizable", at: zxid, after: page.next });
    entries.push(...page.entries);
  }
  return { entries, zxid };
}

for (let after = ""; ; ) {
  try {
    const news = await get("changes", { after, waitMs: 10_000 }); // long poll
    if (news.changes.length || news.restart || !after) {
      const { entries, zxid } = await load(news.zxid);
      after = zxid;
      const texts = entries.filter((entry) => entry.encoding === "utf-8");
      for (const { key, encoding } of entries) if (encoding !== "utf-8") console.error("skipping binary value of", key);
      console.log(JSON.stringify(Object.fromEntries(texts.map(({ key, value }) => [key, value]))));
    } else {
      after = news.zxid;
    }
  } catch (e) {
    console.error("retrying:", e.cause?.message || e.message);
    await pause(1000);
  }
}
