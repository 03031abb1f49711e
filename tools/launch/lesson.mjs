// `npm run lesson`: checks, grades and packs lessons (docs/lessons.md).
import { endTogether } from './child-process.mjs';
import { runLessonCommand } from './lesson-command.mjs';
import { ensureToolchain, projectRoot } from './toolchain.mjs';
import { ensureInstalled, ensureStudioBuilt } from './workspace.mjs';

const args = process.argv.slice(2);

async function prepare() {
  await ensureToolchain();
  await ensureInstalled();
  if (args.includes('pack')) await ensureStudioBuilt();
  return projectRoot;
}

endTogether();
process.exit(await runLessonCommand(prepare, args, process.env));
