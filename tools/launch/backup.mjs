// `npm run backup -- FILE` and `npm run restore -- FILE` (docs/operating/backups.md).
import { runBackupCommand } from './backup-command.mjs';
import { readInCheckout } from './checkout-command.mjs';
import { endTogether } from './child-process.mjs';
import { readBackupCommandLine } from './package/command-line.mjs';
import { ensureToolchain, projectRoot } from './toolchain.mjs';
import { ensureStartable } from './workspace.mjs';

const USAGE = `Usage: npm run backup -- FILE [--data-dir FOLDER]
       npm run restore -- FILE [--data-dir FOLDER] [--no-hold]

The data folder is that of npm start: --data-dir, else DATA_DIR, else .data in the checkout.`;

const command = readInCheckout(readBackupCommandLine, process.env, USAGE);
endTogether();
await ensureToolchain();
await ensureStartable();
process.exit(await runBackupCommand(projectRoot, command));
