/**
 * Installs packages, builds artifacts and checks that they load. A separate entry of the package, which the
 * server loads on demand.
 */
export type { PackageSettings } from '../packages/package-store.ts';
export type { JailedRun, NodeInJail } from '../packages/programs.ts';
export { FunctionBuilder } from './function-builder.ts';
