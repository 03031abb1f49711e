/**
 * The process that loads functions, one after the other.
 */
import { text } from 'node:stream/consumers';
import { checkLoad, startWatchdog } from '@stormglass/functions';
import type { LoadTask } from './load-task.ts';

const STANDARD_ERROR = 2;

const { watch, started } = startWatchdog({ reportFd: STANDARD_ERROR });
const { definitions }: LoadTask = JSON.parse(await text(process.stdin));
await started;
for (const definition of definitions) {
  const outcome = await checkLoad(definition, { watch });
  // The next function may end the process, and the count of lines then says which one it was.
  await new Promise((done) => process.stdout.write(`${JSON.stringify(outcome)}\n`, done));
  if (outcome.status === 'failed') break;
}
// An exit would wait for the isolates to be torn down.
process.kill(process.pid, 'SIGKILL');
