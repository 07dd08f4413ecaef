// Event streams that all tabs share. A browser opens six connections to a server: a stream for each tab would take them all.
//
// A tab says, again and again, which namespace it shows; none while nobody sees it. It is told {namespace, events}: changes,
// or `resync`, which means that all is to be read again and what follows is complete from there on.

/** @typedef {{key?: string, deleted?: boolean, resync?: boolean}} Told a change, or `resync` */
/** @typedef {{namespace: string, events: Told[]}} Message */
/** @typedef {{tell: (message: Message) => void, shows: string|null, heard: number}} Reader */
/** @typedef {(namespace: string) => EventSource} Open */

/** So many streams at a time; who looks at further namespaces is told to read again from time to time. */
const STREAMS_MAX = 3;
const REREAD_MS = 10_000;
const REOPEN_MS = 3_000;
/** Who is refused again and again is asked for less and less often. */
const REOPEN_MS_MAX = 60_000;
/** What comes within this time is told at once, so that a hundred changes are drawn once. */
const GATHER_MS = 50;
/** Tabs that vanish without a word are forgotten after this time. */
const SILENT_MS = 60_000;

/** One namespace, as long as a tab shows it. */
class Feed {
  /** @type {Set<Reader>} */
  readers = new Set();
  #namespace;
  #open;
  /** @type {EventSource|null} */
  #source = null;
  #timer = 0;
  /** @type {Told[]} */
  #gathered = [];
  #gathering = 0;
  /** @type {'stream'|'reread'|null} null before the first */
  #way = null;
  #reopenMs = REOPEN_MS;
  /** Whether readers have been told to read; who joins later is told so at once. */
  #begun = false;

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

  /** @param {Reader} reader */
  join(reader) {
    this.readers.add(reader);
    if (this.#begun) reader.tell({ namespace: this.#namespace, events: [{ resync: true }] });
  }

  stop() {
    clearTimeout(this.#timer);
    clearTimeout(this.#gathering);
    this.#gathering = 0;
    this.#gathered = [];
    this.#source?.close();
  }

  #readAgain() {
    this.#begun = true;
    this.#tell({ resync: true });
  }

  #reread() {
    this.#readAgain();
    this.#timer = setTimeout(() => this.#reread(), REREAD_MS);
  }

  /** EventSource reconnects by itself and goes on behind the last event; only one that was refused is opened anew. */
  #listen() {
    const source = this.#open(this.#namespace);
    this.#source = source;
    source.addEventListener('open', () => { this.#reopenMs = REOPEN_MS; this.#readAgain(); }, { once: true });
    source.addEventListener('resync', () => this.#readAgain());
    source.addEventListener('put', e => this.#tell(JSON.parse(e.data)));
    source.addEventListener('delete', e => this.#tell({ ...JSON.parse(e.data), deleted: true }));
    source.addEventListener('error', () => { if (source.readyState === EventSource.CLOSED) this.#refused(); });
    // rights have changed: the server ends the stream, and says by each answer why
    source.addEventListener('refused', () => { source.close(); this.#refused(); });
  }

  #refused() {
    this.#readAgain(); // there may be an answer to that at least
    this.#timer = setTimeout(() => this.#listen(), this.#reopenMs);
    this.#reopenMs = Math.min(2 * this.#reopenMs, REOPEN_MS_MAX);
  }

  /** @param {Told} event */
  #tell(event) {
    this.#gathered.push(event);
    this.#gathering ||= setTimeout(() => {
      const message = { namespace: this.#namespace, events: this.#gathered };
      this.#gathered = [];
      this.#gathering = 0;
      for (const reader of this.readers) reader.tell(message);
    }, GATHER_MS);
  }
}

export class StreamHub {
  /** @type {Map<string, Feed>} */
  #feeds = new Map();
  /** @type {Set<Reader>} */
  #readers = new Set();
  #open;

  /** @param {Open} open */
  constructor(open) {
    this.#open = open;
    setInterval(() => this.#forgetSilent(), SILENT_MS);
  }

  /** @param {MessagePort} port of a tab, which sends the namespace that it shows, or null */
  join(port) {
    /** @type {Reader} */
    const reader = { tell: message => port.postMessage(message), shows: null, heard: Date.now() };
    port.onmessage = e => {
      reader.heard = Date.now();
      this.#readers.add(reader);
      this.#show(reader, e.data);
    };
  }

  /** @param {Reader} reader @param {string|null} namespace */
  #show(reader, namespace) {
    if (reader.shows === namespace) return;
    if (reader.shows !== null) this.#feeds.get(reader.shows)?.readers.delete(reader);
    reader.shows = namespace;
    if (namespace !== null) {
      const feed = this.#feeds.get(namespace) ?? new Feed(namespace, this.#open);
      this.#feeds.set(namespace, feed);
      feed.join(reader);
    }
    this.#settle();
  }

  /** The oldest of them have the streams. */
  #settle() {
    for (const [namespace, feed] of this.#feeds) {
      if (feed.readers.size) continue;
      feed.stop();
      this.#feeds.delete(namespace);
    }
    [...this.#feeds.values()].forEach((feed, i) => feed.go(i < STREAMS_MAX ? 'stream' : 'reread'));
  }

  #forgetSilent() {
    for (const reader of this.#readers) {
      if (Date.now() - reader.heard < SILENT_MS) continue;
      this.#readers.delete(reader);
      this.#show(reader, null);
    }
  }
}
