// `npm run cluster -- local|import|export` (docs/operating/cluster.md).
import { readInCheckout } from './checkout-command.mjs';
import { endTogether } from './child-process.mjs';
import { runClusterCommand } from './cluster-command.mjs';
import { clusterUsage, readClusterCommandLine } from './package/command-line.mjs';
import { ensureToolchain, projectRoot, toolchainEnvironment } from './toolchain.mjs';
import { ensureBothBuilt, ensureStartable } from './workspace.mjs';

const usage = clusterUsage('npm run cluster --', '.data in the checkout');
const command = readInCheckout(readClusterCommandLine, toolchainEnvironment(), usage);
endTogether();
console.log('Stormglass');
await ensureToolchain();
await ensureStartable();
process.exit(await runClusterCommand(projectRoot, command, ensureBothBuilt));
