/**
 * Contract tests for adapters of the ports.
 */
export { describeEngineContract } from './describe-engine-contract.ts';
export { describeStoreContract } from './describe-store-contract.ts';
export { describeTransportContract } from './describe-transport-contract.ts';
