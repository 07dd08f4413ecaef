// Shared worker that holds the event streams of all tabs.
import { openEventStream } from '../api/urls.js';
import { StreamHub } from './hub.js';

const hub = new StreamHub(openEventStream);
addEventListener('connect', event => hub.join(/** @type {MessageEvent} */ (event).ports[0]));
