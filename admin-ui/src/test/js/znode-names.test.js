import assert from 'node:assert/strict';
import test from 'node:test';
import { nameLabel } from '../../main/resources/admin-ui/js/logic/znode-names.js';

test('decodes URL-encoded names and keeps other names', () => {
  assert.equal(nameLabel('dubbo%3A%2F%2F10.0.0.1%3A20880%2Fshop.Stock'), 'dubbo://10.0.0.1:20880/shop.Stock');
  assert.equal(nameLabel('100%'), '100%');
  assert.equal(nameLabel('a+b'), 'a+b');
});

test('truncates long names and keeps both ends', () => {
  const label = nameLabel(`start${'x'.repeat(9000)}-0000000042`);
  assert.equal(label.length, 100);
  assert.ok(/^startx+…x+-0000000042$/.test(label));
});
