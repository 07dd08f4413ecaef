import assert from 'node:assert/strict';
import test from 'node:test';
import { profileFiles } from '../../main/resources/admin-ui/js/logic/profile-files.js';

test('files that look profile-specific are found', () => {
  assert.deepEqual(profileFiles('all', ['shop.yml', 'shop-eu-west.properties']), ['shop-eu-west.properties']);
  assert.deepEqual(profileFiles('all', ['a/shop-prod.yml', 'a/shop-qa.yml']), ['a/shop-prod.yml', 'a/shop-qa.yml']);
  assert.deepEqual(profileFiles('shop', ['shop-qa.yaml']), ['shop-qa.yaml']);
});

test('layouts that keep profiles apart cause no warning', () => {
  assert.deepEqual(profileFiles('shop', ['application.yml', 'application-prod.yml', 'rate-limits.yml']), []);
  assert.deepEqual(profileFiles('shop-prod', ['shop.yml', 'shop-prod.yml', 'log.xml', 'log-prod.xml']), []);
});
