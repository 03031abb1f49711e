/**
 * The ports of `packages/control` that need no machine, for the test kit's server in memory.
 */
export { NO_CIPHER, NO_ENDPOINTS, NO_SECRETS, NO_SIGNATURES } from './sim-control-ports.ts';
export { SimRunHistory } from './sim-history.ts';
