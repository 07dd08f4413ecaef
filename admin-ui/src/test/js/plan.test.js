import assert from 'node:assert/strict';
import test from 'node:test';
import { detectExporter } from '../../main/resources/admin-ui/js/logic/plan.js';

test('detects Nacos and Apollo exports', () => {
  assert.equal(detectExporter(['DEFAULT_GROUP/app.yaml', 'PAY/limits']), 'Nacos');
  assert.equal(detectExporter(['PAY/limits', '.metadata.yml']), 'Nacos');
  assert.equal(detectExporter(['ann/shop/app.metadata', 'ann/shop/PRO/shop+default+application.properties']), 'Apollo');
  assert.equal(detectExporter(['shop\\PRO\\shop+default+application.properties']), 'Apollo');
  assert.equal(detectExporter(['db/url', 'a+b+c', 'app.yaml']), null);
});
