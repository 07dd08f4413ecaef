// Client for the server's HTTP API.
export * from './api/transport.js';
export * from './api/access.js';
export * from './api/cluster.js';
export * from './api/remote-clusters.js';
export * from './api/config.js';
export * from './api/descriptions.js';
export * from './api/files.js';
export * from './api/locks.js';
export * from './api/releases.js';
export * from './api/rollouts.js';
export * from './api/services.js';
