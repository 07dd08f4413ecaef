import assert from 'node:assert/strict';
import test from 'node:test';
import { environmentsOf } from '../../main/resources/admin-ui/js/logic/environments.js';

test('sorts environments in promotion order', () => {
  const all = ['orders-production', 'billing', 'orders-staging', 'orders-east', 'orders-test', 'test'];
  assert.deepEqual(environmentsOf('orders-staging', all), ['orders-test', 'orders-staging', 'orders-production']);
  assert.deepEqual(environmentsOf('billing', all), []);
  assert.deepEqual(environmentsOf('test', all), []);
});

test('a name without an environment is production or shared', () => {
  assert.deepEqual(environmentsOf('orders', ['orders', 'orders-test']), ['orders-test', 'orders']);
  assert.deepEqual(environmentsOf('orders', ['orders', 'orders-prod', 'orders-dev']), ['orders', 'orders-dev', 'orders-prod']);
  assert.deepEqual(environmentsOf('dev.risk_jp', ['risk-jp', 'dev.risk_jp', 'risk']), ['dev.risk_jp', 'risk-jp']);
});

test('a remote cluster can be an environment', () => {
  assert.deepEqual(environmentsOf('orders', ['orders', 'staging/orders', 'test/billing']), ['staging/orders', 'orders']);
  assert.deepEqual(environmentsOf('orders-test', ['orders-test', 'eu/orders-staging', 'eu/orders']), ['orders-test', 'eu/orders-staging', 'eu/orders']);
});
