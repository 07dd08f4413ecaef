import assert from 'node:assert/strict';
import test, { beforeEach, mock } from 'node:test';
import { StreamHub } from '../../main/resources/admin-ui/js/stream/hub.js';

// Node.js has no EventSource, and the hub needs only this constant.
Object.assign(globalThis, { EventSource: { CLOSED: 2 } });

/** @type {Map<string, any>} the open streams, by namespace */
const open = new Map();
/** @type {StreamHub} */
let hub;

beforeEach(() => {
  mock.timers.reset();
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] });
  open.clear();
  hub = new StreamHub(namespace => {
    const source = Object.assign(new EventTarget(), { readyState: 1, close: () => open.delete(namespace) });
    open.set(namespace, source);
    return /** @type {any} */ (source);
  });
});

function tab() {
  /** @type {any[]} */
  const told = [];
  /** @type {any} */
  const port = { postMessage: (/** @type {any} */ message) => told.push(message) };
  hub.join(port);
  return { told, show: (/** @type {string|null} */ namespace) => port.onmessage({ data: namespace }) };
}

const put = (/** @type {string} */ key) => Object.assign(new Event('put'), { data: JSON.stringify({ key }) });

test('shares one stream between tabs and closes it when all are hidden', () => {
  const [one, two, three] = [tab(), tab(), tab()];
  const counts = [];
  for (const [who, shown] of /** @type {const} */ ([[one, 'a'], [two, 'a'], [three, 'b'], [one, null], [two, null], [three, null], [one, 'a']])) {
    who.show(shown);
    counts.push(open.size);
  }
  assert.deepEqual(counts, [1, 1, 2, 2, 1, 0, 1]);
});

test('batches changes and sends them to the tabs that show their namespace', () => {
  const [one, two] = [tab(), tab()];
  one.show('a');
  two.show('b');
  open.get('a').dispatchEvent(put('x'));
  open.get('a').dispatchEvent(put('y'));
  assert.equal(one.told.length, 0);
  mock.timers.tick(50);
  assert.deepEqual(one.told, [{ namespace: 'a', events: [{ key: 'x' }, { key: 'y' }] }]);
  assert.equal(two.told.length, 0);
});

test('sends a resync to late tabs, and to all tabs after a rejected stream', () => {
  const [one, two] = [tab(), tab()];
  one.show('a');
  open.get('a').dispatchEvent(new Event('open'));
  mock.timers.tick(50);
  two.show('a');
  assert.deepEqual(two.told, [{ namespace: 'a', events: [{ resync: true }] }]);
  const refused = open.get('a');
  refused.readyState = 2;
  refused.dispatchEvent(new Event('error'));
  mock.timers.tick(3_000);
  assert.equal(one.told.length, 2);
  assert.notEqual(open.get('a'), refused);
});

test('backs off when a stream is rejected repeatedly', () => {
  const one = tab();
  one.show('a');
  open.get('a').dispatchEvent(new Event('open'));
  mock.timers.tick(50);
  for (const wait of [3_000, 6_000, 12_000]) {
    const count = one.told.length;
    open.get('a').dispatchEvent(new Event('refused'));
    assert.equal(open.size, 0);
    mock.timers.tick(wait - 1);
    assert.deepEqual([one.told.length, open.size], [count + 1, 0]);
    mock.timers.tick(1);
    assert.equal(open.size, 1);
  }
});

test('polls namespaces beyond the first three', () => {
  const tabs = ['a', 'b', 'c', 'd'].map(namespace => {
    const one = tab();
    one.show(namespace);
    return one;
  });
  assert.deepEqual([...open.keys()], ['a', 'b', 'c']);
  mock.timers.tick(10_000);
  mock.timers.tick(50);
  assert.equal(tabs[3].told.length, 2);
  tabs[0].show(null);
  assert.deepEqual([...open.keys()], ['b', 'c', 'd']);
});

test('drops a tab that stops announcing itself', () => {
  tab().show('a');
  mock.timers.tick(120_000);
  assert.equal(open.size, 0);
});
