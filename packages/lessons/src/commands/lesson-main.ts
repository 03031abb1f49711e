/**
 * `npm run lesson` and `stormglass lesson` (docs/teaching/lessons.md).
 */
import { parseArgs } from 'node:util';
import { checkCommand } from './check-command.ts';
import { CommandError } from './files.ts';
import { gradeCommand } from './grade-command.ts';
import { packCommand } from './pack-command.ts';

const isInstalled = process.env['STORMGLASS_STARTED_BY'] === 'command';
const USAGE = `Usage: ${isInstalled ? 'stormglass lesson' : 'npm run lesson --'} COMMAND

  check [--ordinary N] [LESSON…]  plays all that the lessons state, and N ordinary runs of each right try
  grade LESSON SOLUTION…          prints a line of JSON for each solution
  pack [--out PATH] LESSON…       writes ID.html, which plays the lesson from a disk, without a network

LESSON is a file, or the id or number of a built-in lesson. A folder stands for its files.
check and pack take lectures too. A lecture may link to the built-in lessons, and to those named with it.
Exit code: 0 all is true or holds, 1 something is untrue or does not hold, 2 unreadable or not allowed.`;

const options = {
  ordinary: { type: 'string' },
  out: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

const misuse = (message: string) => new CommandError(`${message}\n\n${USAGE}`);

function readArguments() {
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    throw misuse(error instanceof Error ? error.message : String(error));
  }
}

async function main(): Promise<number> {
  const { values, positionals } = readArguments();
  const [command, ...names] = positionals;
  const [lesson, ...solutions] = names;
  if (values.help === true || command === 'help') {
    console.log(USAGE);
    return 0;
  }
  if (values.ordinary !== undefined && command !== 'check')
    throw misuse('Only check takes --ordinary.');
  if (values.out !== undefined && command !== 'pack') throw misuse('Only pack takes --out.');
  switch (command) {
    case 'check': {
      const { ordinary = '0' } = values;
      if (!/^\d+$/u.test(ordinary))
        throw misuse(`--ordinary takes a number such as 1000, not "${ordinary}".`);
      return checkCommand(names, Number(ordinary));
    }
    case 'grade':
      if (lesson === undefined || solutions.length === 0)
        throw misuse('Name a lesson and its solutions.');
      return gradeCommand(lesson, solutions);
    case 'pack':
      if (lesson === undefined) throw misuse('Name a lesson.');
      return packCommand(names, values.out);
    default:
      throw misuse(command === undefined ? 'Name a command.' : `There is no command "${command}".`);
  }
}

try {
  process.exitCode = await main();
} catch (error) {
  console.error(error instanceof CommandError ? error.message : error);
  process.exitCode = 2;
}
