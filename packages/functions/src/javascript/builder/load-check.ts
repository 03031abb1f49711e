/**
 * Loads functions once before they are saved, in a process that reaches neither keys nor the network.
 */
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  fail,
  fewAtATime,
  type Failure,
  type FunctionDefinition,
  type Result,
  succeed,
} from '@stormglass/core';
import type { LoadOutcome } from '../host/check-load.ts';
import type { NodeInJail } from '../packages/programs.ts';
import type { LoadTask } from './load-task.ts';

const ENTRY = fileURLToPath(new URL('../../load-main.ts', import.meta.url));
const CHECKS_AT_ONCE = 2;
/**
 * A function has its own timeout within these bounds. A busy host must not refuse a good function.
 * Python has no upper bound, since it may load a model.
 */
const LOAD_MS = { min: 5_000, max: 20_000 };
const START_MS_MAX = 60_000;
/** The limit for all functions of one deploy. */
const CHECK_MS_MAX = 300_000;

const withLoadTime = (definition: FunctionDefinition): FunctionDefinition => ({
  ...definition,
  timeoutMs: Math.min(
    Math.max(definition.timeoutMs, LOAD_MS.min),
    definition.language === 'python' ? Infinity : LOAD_MS.max,
  ),
});

function refusalOf({ name }: FunctionDefinition, { detail, error, ...failure }: Failure): Failure {
  // A Python jail that did not start, or that a full machine has ended, says nothing of the module.
  if (failure.type === 'unavailable' || failure.type === 'overloaded')
    return { ...failure, detail, function: name };
  const { file, line, column } = error?.line === undefined ? failure : error;
  return {
    ...failure,
    // The fault is in the request's body, whichever way the module failed.
    type: failure.type === 'syntax-error' ? failure.type : 'unsupported-module',
    detail: `${detail.replace(/\.?$/u, '.')} This happened while it loaded, so nothing was deployed.`,
    function: name,
    error,
    file,
    line,
    column,
  };
}

/** The reason why the process ended without an outcome for this function. */
function explainEarlyEnd(definition: FunctionDefinition, errors: string): Failure {
  const report = errors.split('\n').findLast((line) => line.startsWith('{"failedCall"'));
  if (report === undefined) throw new Error(`The load check ended early: ${errors.slice(-2_000)}`);
  const { type, detail }: Failure = JSON.parse(report);
  return refusalOf(definition, { type, detail });
}

export class LoadCheck {
  readonly #node: NodeInJail;
  readonly #inTurn = fewAtATime(CHECKS_AT_ONCE);

  constructor(node: NodeInJail) {
    this.#node = node;
  }

  /** Resolves to the names of the functions that loaded only up to a request which they await. */
  async run(task: LoadTask): Promise<Result<readonly string[]>> {
    const definitions = task.definitions.map(withLoadTime);
    const sumMs = definitions.reduce((sum, { timeoutMs }) => sum + 2 * timeoutMs, START_MS_MAX);
    const end = await this.#inTurn(() =>
      this.#node.run(['--no-node-snapshot', ENTRY], {
        input: JSON.stringify({ ...task, definitions }),
        environment: {},
        readPaths: task.launcherPath === undefined ? [] : [dirname(task.launcherPath)],
        timeLimitMs: Math.min(sumMs, CHECK_MS_MAX),
      }),
    );
    if (end.status !== 'ended') {
      const cause = end.status === 'time-limit' ? 'it took too long' : end.reason;
      return fail({ type: 'unavailable', detail: `The functions could not be loaded (${cause}).` });
    }
    const lines = end.output.split('\n').slice(0, -1);
    const outcomes = lines.map((line): LoadOutcome => JSON.parse(line));
    for (const [at, definition] of definitions.entries()) {
      const outcome = outcomes[at];
      if (outcome === undefined) return fail(explainEarlyEnd(definition, end.errors));
      if (outcome.status === 'failed') return fail(refusalOf(definition, outcome.failure));
    }
    return succeed(
      definitions.flatMap(({ name }, at) => (outcomes[at]?.status === 'waits' ? name : [])),
    );
  }
}
