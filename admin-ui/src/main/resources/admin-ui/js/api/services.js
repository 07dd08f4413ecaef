// Service discovery endpoints.
import { callAsAdmin, readAll } from './transport.js';

/** @param {string} path */
const getOverridingAcls = path => callAsAdmin('GET', path, { headers: { 'Latchkey-Override-Acl': 'true' } });

/** Lists services with up to `instances` instances each. `name` selects an exact name, and `q` words that the name contains. */
export const services = ({ name = '', q = '', instances = 0, overrideAcls = false }) =>
  readAll('/services', { name, q, instances }, 'services', overrideAcls ? { get: getOverridingAcls } : {});
