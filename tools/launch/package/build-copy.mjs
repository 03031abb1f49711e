// Runs inside a new copy of the package: installs, builds, and removes what only building needed.
import { rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { endTogether } from '../child-process.mjs';
import { step } from '../progress.mjs';
import { ensureToolchain, keepOnlyNode, projectRoot } from '../toolchain.mjs';
import {
  buildCommand,
  FOR_A_START,
  FOR_THE_SERVER,
  installCommand,
  kitBuildCommand,
  labBuildCommand,
  manifests,
} from '../workspace.mjs';

endTogether();
await ensureToolchain({ usesThisNode: process.argv.includes('--this-node') });
await step('Installing the dependencies', ...installCommand(...FOR_A_START));
await Promise.all([
  step('Building the studio', ...buildCommand('studio')),
  step('Building the server', ...buildCommand('server')),
  step('Building the Lab', ...labBuildCommand()),
  step('Building the test kit', ...kitBuildCommand()),
]);
for (const path of manifests.filter((each) => basename(each) === 'package.json')) {
  rmSync(join(projectRoot, dirname(path), 'node_modules'), { recursive: true, force: true });
}
await step('Keeping what the server needs', ...installCommand(...FOR_THE_SERVER));
keepOnlyNode();
