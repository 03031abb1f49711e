// `npm run backup -- FILE` and `npm run restore -- FILE` (docs/operations.md).
import { resolve } from 'node:path';
import { runBackupCommand } from './backup-command.mjs';
import { endTogether } from './child-process.mjs';
import { readBackupCommandLine } from './package/command-line.mjs';
import { ensureToolchain, projectRoot } from './toolchain.mjs';
import { ensureInstalled } from './workspace.mjs';

const USAGE = `Usage: npm run backup -- FILE [--data-dir FOLDER]
       npm run restore -- FILE [--data-dir FOLDER]

The data folder is that of npm start: --data-dir, else DATA_DIR, else .data in the checkout.`;

const env = { ...process.env, DATA_DIR: resolve(projectRoot, process.env['DATA_DIR'] || '.data') };
// npm runs a script in the checkout. Paths on the command line start where the user typed them.
process.chdir(process.env['INIT_CWD'] ?? '.');
const command = readBackupCommandLine(process.argv.slice(2), env);
process.chdir(projectRoot);
if (command.kind === 'mistake') {
  console.error(`${command.message}\n\n${USAGE}`);
  process.exit(2);
}
if (!('file' in command)) {
  console.log(USAGE);
  process.exit(0);
}
endTogether();
await ensureToolchain();
await ensureInstalled();
process.exit(await runBackupCommand(projectRoot, command));
