/**
 * The process that loads functions of both languages, one after the other.
 */
import { text } from 'node:stream/consumers';
import type { FunctionDefinition } from '@stormglass/core';
import { withEmptyCall } from './python/empty-call.ts';
import { createWorkerHost } from './worker-host.ts';
import { checkLoad, type LoadOutcome } from './javascript/host/check-load.ts';
import { startWatchdog } from './javascript/host/start-watchdog.ts';
import { loadDespiteDelays } from './javascript/host/starved-load.ts';
import { withMapOfImports } from './javascript/build/author-map.ts';
import type { LoadTask } from './javascript/builder/load-task.ts';

const STANDARD_ERROR = 2;

const { watch, started } = startWatchdog({ reportFd: STANDARD_ERROR });
const { definitions, secrets, launcherPath = '' }: LoadTask = JSON.parse(await text(process.stdin));
await started;

const load = (definition: FunctionDefinition): Promise<LoadOutcome> =>
  checkLoad(
    {
      definition: definition.language === 'python' ? withEmptyCall(definition) : definition,
      secrets: new Map(secrets),
    },
    { watch },
    (options) => createWorkerHost(launcherPath, options),
  );

/** An error that a package throws as it loads has no line of the author's, so it gets that of the import. */
async function loadWithPlace(definition: FunctionDefinition): Promise<LoadOutcome> {
  const outcome = await loadDespiteDelays(definition.timeoutMs, (timeoutMs) =>
    load({ ...definition, timeoutMs }),
  );
  if (outcome.status !== 'failed') return outcome;
  const { failure } = outcome;
  const hasNoLine = failure.error !== undefined && failure.error.line === undefined;
  const artifact = hasNoLine ? withMapOfImports(definition.artifact) : undefined;
  const again = artifact && (await load({ ...definition, artifact }));
  const { file, line, column } = (again?.status === 'failed' && again.failure.error) || failure;
  return { ...outcome, failure: { ...failure, file, line, column } };
}

for (const definition of definitions) {
  const outcome = await loadWithPlace(definition);
  // The next function may end the process, and the count of lines then says which one it was.
  await new Promise((done) => process.stdout.write(`${JSON.stringify(outcome)}\n`, done));
  if (outcome.status === 'failed') break;
}
// An exit would wait for the isolates to be torn down.
process.kill(process.pid, 'SIGKILL');
