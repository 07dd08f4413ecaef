// The one place of a browser that holds event streams, for as long as a tab is open.
import { openEventStream } from '../api/urls.js';
import { StreamHub } from './hub.js';

const hub = new StreamHub(openEventStream);
addEventListener('connect', event => hub.join(/** @type {MessageEvent} */ (event).ports[0]));
