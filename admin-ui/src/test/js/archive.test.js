import assert from 'node:assert/strict';
import test from 'node:test';
import {
  BYTES_MAX,
  detectExporter,
  keysOfFiles,
  keysOfZip,
  zipKeys,
} from '../../main/resources/admin-ui/js/logic/archive.js';
import { unzipSync, zipSync } from '../../main/resources/admin-ui/vendor/zip.js';

const ONE = new TextEncoder().encode('1');
const one = { value: '1', encoding: 'utf-8' };
const zipOf = (/** @type {string[]} */ ...names) =>
  zipSync(Object.fromEntries(names.map(name => [name, ONE])), { level: 0, mtime: '2020-01-01T00:00' });

/** @param {() => unknown} action */
function reasonOf(action) {
  try {
    action();
  } catch (e) {
    return e instanceof Error && e.message;
  }
  return null;
}

test('strips the chosen folder and skips system files', () => {
  const paths = ['conf/app.yaml', 'conf/db/url', 'conf/.DS_Store', 'conf/__MACOSX/x'];
  assert.deepEqual(
    [
      ...keysOfFiles(
        paths.map(path => [path, ONE]),
        true,
      ).keys(),
    ],
    ['app.yaml', 'db/url'],
  );
});

test('reads the paths of other tools as the CLI does', () => {
  const keys = keysOfZip(zipOf('./', 'conf\\', 'conf\\app.properties', 'conf\\Thumbs.db', './a\u0308'));
  assert.deepEqual([...keys.keys()], ['conf/app.properties', '\u00e4']);
});

test('a zipped folder does not become part of the keys', async () => {
  assert.equal(
    reasonOf(() => keysOfZip(zipOf('shop/', 'shop/app.yaml', '__MACOSX/shop/._app.yaml'))),
    'import.enclosed',
  );
  assert.equal(
    reasonOf(() => keysOfZip(zipOf('export/PAY/limits', 'export/.metadata.yml'))),
    'import.others',
  );
  const exported = await zipKeys([{ key: 'db/url', ...one }]).arrayBuffer();
  assert.deepEqual([...keysOfZip(new Uint8Array(exported))], [['db/url', one]]);
});

test('a key that is also a folder is exported as a file inside it', async () => {
  const archive = await zipKeys(['db', 'db/url'].map(key => ({ key, ...one }))).arrayBuffer();
  assert.deepEqual(Object.keys(unzipSync(new Uint8Array(archive))), ['db/.value', 'db/url']);
  assert.deepEqual([...keysOfFiles([['orders/db/.value', ONE]], true)], [['db', one]]);
  assert.equal(
    reasonOf(() => zipKeys([{ key: 'db/.value', ...one }])),
    'export.reserved',
  );
});

test('rejects files that map to the same key', () => {
  assert.equal(
    reasonOf(() => keysOfZip(zipOf('a/b', 'a\\b'))),
    'import.twice',
  );
  assert.equal(
    reasonOf(() => keysOfZip(zipOf('a', 'a/.value'))),
    'import.twice',
  );
});

test('rejects a file that does not match its checksum', () => {
  const files = { 'inner.jar': zipOf('a', 'b'), limit: new TextEncoder().encode('max=1000') };
  const archive = zipSync(files, { level: 0 });
  assert.deepEqual([...keysOfZip(archive).keys()], ['inner.jar', 'limit']);
  archive[new TextDecoder('latin1').decode(archive).indexOf('max=1000') + 4]++;
  assert.equal(
    reasonOf(() => keysOfZip(archive)),
    'import.damaged',
  );
});

test('reads names as UTF-8 even if the archive does not declare it, and rejects other encodings', () => {
  const named = (/** @type {number[]} */ ...name) =>
    zipOf('@~').map(byte => name['@~'.indexOf(String.fromCharCode(byte))] ?? byte);
  assert.deepEqual([...keysOfZip(named(0xc3, 0xa4)).keys()], ['ä']);
  assert.equal(
    reasonOf(() => keysOfZip(named(0xd6, 0xd0))),
    'import.names',
  );
});

test('rejects an archive that expands beyond the limit, whatever sizes it declares', () => {
  const zeros = new Uint8Array(BYTES_MAX + 1);
  const stored = zipSync({ zeros }, { level: 0 });
  const originalSize = stored.length - 22 - 'zeros'.length - 22;
  const view = new DataView(stored.buffer, stored.byteOffset);
  assert.equal(view.getUint32(originalSize, true), zeros.length);
  view.setUint32(originalSize, 1, true);
  for (const archive of [zipSync({ zeros }, { level: 1 }), stored]) {
    assert.equal(
      reasonOf(() => keysOfZip(archive)),
      'import.large',
    );
  }
});

test('detects Nacos and Apollo exports', () => {
  assert.equal(detectExporter(['DEFAULT_GROUP/app.yaml', 'PAY/limits']), 'Nacos');
  assert.equal(detectExporter(['PAY/limits', '.metadata.yml']), 'Nacos');
  assert.equal(detectExporter(['ann/shop/app.metadata', 'ann/shop/PRO/shop+default+application.properties']), 'Apollo');
  assert.equal(
    reasonOf(() => keysOfZip(zipOf('shop\\PRO\\shop+default+application.properties'))),
    'import.others',
  );
  assert.equal(detectExporter(['db/url', 'a+b+c', 'app.yaml']), null);
});
