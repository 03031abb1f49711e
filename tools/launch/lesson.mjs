// `npm run lesson`: checks, grades and packs lessons (docs/teaching/lessons.md).
import { endTogether } from './child-process.mjs';
import { runLessonCommand } from './lesson-command.mjs';
import { ensureToolchain, projectRoot } from './toolchain.mjs';
import { ensureInstalled, ensureStudioBuilt } from './workspace.mjs';

const args = process.argv.slice(2);

// Progress goes to stderr, because programs read what `grade` prints.
globalThis.console = new console.Console(process.stderr);
endTogether();
await ensureToolchain();
await ensureInstalled();
if (args.includes('pack')) await ensureStudioBuilt();
process.exit(await runLessonCommand(projectRoot, args, process.env));
