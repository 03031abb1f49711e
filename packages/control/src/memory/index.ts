/**
 * A server in memory, and the ports that it shares with the simulator.
 */
export { NO_CIPHER, NO_ENDPOINTS, NO_SECRETS, NO_SIGNATURES } from './absent-ports.ts';
export { HISTORY_PREFIX, MemoryHistory } from './memory-history.ts';
export { startMemoryRoles } from './memory-roles.ts';
export { type MemoryServer, startMemoryServer } from './memory-server.ts';
export { MemoryWorkers } from './memory-workers.ts';
export { TestClock } from './test-clock.ts';
