// Service discovery endpoints.
import { readAll } from './transport.js';

/** Lists services with up to `instances` instances each. `name` selects an exact name, and `q` words that the name contains. */
export const services = ({ name = '', q = '', instances = 0 }) => readAll('/services', { name, q, instances }, 'services');
