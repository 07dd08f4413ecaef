// Event streams shared by all tabs, because browsers allow only six connections per server. Each tab periodically announces the namespace
// that it shows, or null while hidden. It receives {namespace, events}. An event is a change or `resync`, which means that the tab must
// reload and that subsequent events are complete.

/** @typedef {{key?: string, deleted?: boolean, resync?: boolean}} StreamEvent a change or `resync` */
/** @typedef {{namespace: string, events: StreamEvent[]}} Message */
/** @typedef {{send: (message: Message) => void, shows: string|null, lastSeen: number}} Tab */
/** @typedef {(namespace: string) => EventSource} Open */

/** Maximum number of concurrent streams. Further namespaces receive a periodic `resync`. */
const STREAMS_MAX = 3;
const REREAD_MS = 10_000;
const REOPEN_MS = 3_000;
/** Upper bound of the exponential backoff after a rejected stream. */
const REOPEN_MS_MAX = 60_000;
/** Events within this window are batched into one render. */
const GATHER_MS = 50;
/** Tabs that stop announcing themselves are dropped after this time. */
const SILENT_MS = 60_000;

/** The events of one namespace, active while any tab shows it. */
class Feed {
  /** @type {Set<Tab>} */
  tabs = new Set();
  #namespace;
  #open;
  /** @type {EventSource|null} */
  #source = null;
  #timer = 0;
  /** @type {StreamEvent[]} */
  #gathered = [];
  #gathering = 0;
  /** @type {'stream'|'reread'|null} null until started */
  #way = null;
  #reopenMs = REOPEN_MS;
  /** Whether the initial `resync` was sent. Tabs that join later receive one immediately. */
  #started = false;

  /** @param {string} namespace @param {Open} open */
  constructor(namespace, open) {
    this.#namespace = namespace;
    this.#open = open;
  }

  /** @param {'stream'|'reread'} way */
  go(way) {
    if (way === this.#way) return;
    this.stop();
    this.#way = way;
    if (way === 'stream') this.#listen();
    else this.#reread();
  }

  /** @param {Tab} tab */
  join(tab) {
    this.tabs.add(tab);
    if (this.#started) tab.send({ namespace: this.#namespace, events: [{ resync: true }] });
  }

  stop() {
    clearTimeout(this.#timer);
    clearTimeout(this.#gathering);
    this.#gathering = 0;
    this.#gathered = [];
    this.#source?.close();
  }

  #readAgain() {
    this.#started = true;
    this.#send({ resync: true });
  }

  #reread() {
    this.#readAgain();
    this.#timer = setTimeout(() => this.#reread(), REREAD_MS);
  }

  /** EventSource reconnects and resumes automatically. Only a rejected stream must be reopened. */
  #listen() {
    const source = this.#open(this.#namespace);
    this.#source = source;
    source.addEventListener('open', () => { this.#reopenMs = REOPEN_MS; this.#readAgain(); }, { once: true });
    source.addEventListener('resync', () => this.#readAgain());
    source.addEventListener('put', e => this.#send(JSON.parse(e.data)));
    source.addEventListener('delete', e => this.#send({ ...JSON.parse(e.data), deleted: true }));
    source.addEventListener('error', () => { if (source.readyState === EventSource.CLOSED) this.#refused(); });
    // permissions changed: the server ends the stream, and the next request reports the reason
    source.addEventListener('refused', () => { source.close(); this.#refused(); });
  }

  #refused() {
    this.#readAgain(); // a regular request may still succeed, or return the reason
    this.#timer = setTimeout(() => this.#listen(), this.#reopenMs);
    this.#reopenMs = Math.min(2 * this.#reopenMs, REOPEN_MS_MAX);
  }

  /** @param {StreamEvent} event */
  #send(event) {
    this.#gathered.push(event);
    this.#gathering ||= setTimeout(() => {
      const message = { namespace: this.#namespace, events: this.#gathered };
      this.#gathered = [];
      this.#gathering = 0;
      for (const tab of this.tabs) tab.send(message);
    }, GATHER_MS);
  }
}

export class StreamHub {
  /** @type {Map<string, Feed>} */
  #feeds = new Map();
  /** @type {Set<Tab>} */
  #tabs = new Set();
  #open;

  /** @param {Open} open */
  constructor(open) {
    this.#open = open;
    setInterval(() => this.#forgetSilent(), SILENT_MS);
  }

  /** @param {MessagePort} port a tab's port, which sends its namespace or null */
  join(port) {
    /** @type {Tab} */
    const tab = { send: message => port.postMessage(message), shows: null, lastSeen: Date.now() };
    port.onmessage = e => {
      tab.lastSeen = Date.now();
      this.#tabs.add(tab);
      this.#show(tab, e.data);
    };
  }

  /** @param {Tab} tab @param {string|null} namespace */
  #show(tab, namespace) {
    if (tab.shows === namespace) return;
    if (tab.shows !== null) this.#feeds.get(tab.shows)?.tabs.delete(tab);
    tab.shows = namespace;
    if (namespace !== null) {
      const feed = this.#feeds.get(namespace) ?? new Feed(namespace, this.#open);
      this.#feeds.set(namespace, feed);
      feed.join(tab);
    }
    this.#settle();
  }

  /** Stops unused feeds and assigns the streams to the oldest ones. */
  #settle() {
    for (const [namespace, feed] of this.#feeds) {
      if (feed.tabs.size) continue;
      feed.stop();
      this.#feeds.delete(namespace);
    }
    [...this.#feeds.values()].forEach((feed, i) => feed.go(i < STREAMS_MAX ? 'stream' : 'reread'));
  }

  #forgetSilent() {
    for (const tab of this.#tabs) {
      if (Date.now() - tab.lastSeen < SILENT_MS) continue;
      this.#tabs.delete(tab);
      this.#show(tab, null);
    }
  }
}
