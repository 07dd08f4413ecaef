// MiniSearch options. VitePress sends these functions to the browser as text, so they must not use outer variables.

/**
 * Splits a text into words. Chinese has no spaces, so it is split into overlapping pairs of characters. Unlike a
 * dictionary, this gives the same terms in Node.js and in every browser.
 *
 * @param {string} text
 * @param {string} [field] absent for a query
 */
const tokenize = (text, field) =>
  (text.replace(/&#?\w+;/g, " ").match(/\p{sc=Han}+|[\p{sc=Latin}\p{N}]+/gu) ?? []).flatMap((run) => {
    if (!/^\p{sc=Han}{2}/u.test(run)) return [run];
    const pairs = Array.from(run.slice(1), (_, at) => run.slice(at, at + 2));
    // The index also has single characters, because some are words.
    return field ? [...pairs, ...run] : pairs;
  });

/**
 * Drops the filler words of a question, and removes English inflections so that "locks" finds "locking". A query
 * also gets the terms that the pages use for its words, including English ones for topics without a Chinese page.
 *
 * @param {string} term
 * @param {string} [field] absent for a query
 */
const processTerm = (term, field) => {
  const synonyms = new Map([
    ["app", "application"],
    ["auth", "authentication"],
    ["cert", "certificate"],
    ["config", "configuration"],
    ["datacenter", "data center"],
    ["dotnet", "net"],
    ["golang", "go"],
    ["k8s", "kubernetes"],
    ["multi", "multiple"],
    ["ssl", "tls"],
    ["wal", "journal"],
    ["zk", "zookeeper"],
    ["备份", "backup"],
    ["恢复", "restore"],
    ["监控", "monitoring"],
    ["告警", "alert"],
    ["升级", "upgrade"],
    ["扩容", "membership"],
    ["排查", "troubleshooting"],
    ["审计", "audit"],
  ]);
  const word = term.toLowerCase();
  const filler = /^(an?|and|are|be|can|do|does|for|how|i|in|is|it|my|of|on|or|should|the|to|what|when|which|why|with)$/;
  if (filler.test(word)) return null;
  const synonym = field ? undefined : (synonyms.get(word) ?? synonyms.get(word.replace(/s$/, "")));
  return [...(synonym?.split(" ") ?? []), word].map((each) => each.replace(/(?<=[a-z]{3})(ing|ed|es|e|(?<!s)s)$/, ""));
};

export const miniSearch = {
  options: { tokenize, processTerm },
  searchOptions: {
    // With the defaults, one common word in a heading outranks a long section that contains the whole question.
    boost: { title: 2, text: 2, titles: 1 },
    bm25: { k: 1.2, b: 0.5, d: 0.2 },
    /** @type {(term: string) => number} */
    fuzzy: (term) => (term.length > 5 ? 1 : 0),
    /** @type {(term: string, at: number, terms: string[]) => boolean} Only the last word can be incomplete. */
    prefix: (_term, at, terms) => at === terms.length - 1,
    /** @type {(id: string) => number} The guides rank above the generated reference and the internals. */
    boostDocument: (id) => (/\/(reference\/(?!limits)|inside\/|repository\/|contents\.)/.test(id) ? 0.5 : 1),
  },
};
