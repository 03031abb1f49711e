/**
 * What tests of roles and adapters stand on.
 */
export { describeStoreContract } from './describe-store-contract.ts';
export { describeTransportContract } from './describe-transport-contract.ts';
