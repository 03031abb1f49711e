/**
 * Refuses lines that can each be read, but cannot be played together.
 */
import { isKey } from '@stormglass/core';
import {
  isWorkerName,
  keysOf,
  type Line,
  ScheduleError,
  type ScriptedRun,
  type ScriptedSchedule,
  type SourceLine,
} from '@stormglass/simulator/scripted';

const LINES_MAX = 120;
const MACHINES_MAX = 12;
const WAIT_MS_MAX = 3_600_000;

export function demand(isMet: boolean, line: SourceLine, problem: string): asserts isMet {
  if (!isMet) throw new ScheduleError(line, problem);
}

export function checkLength(lines: readonly SourceLine[]): void {
  const extra = lines[LINES_MAX];
  if (extra !== undefined)
    throw new ScheduleError(extra, `is one line too many. Use at most ${LINES_MAX}.`);
}

export function runNamed(name: string, line: SourceLine, { runs }: ScriptedSchedule): ScriptedRun {
  const run = runs.get(name);
  demand(
    run !== undefined,
    line,
    `names ${name}, which is not a run. Use one of: ${[...runs.keys()].join(', ')}.`,
  );
  return run;
}

export function checkLines(lines: readonly Line[], schedule: ScriptedSchedule): void {
  let waitedMs = 0;
  for (const line of lines) {
    demand(
      keysOf(line).every(isKey),
      line,
      'has a key that is empty or too long. Use a short word.',
    );
    if (line.kind === 'gossip') checkGossip(line, schedule);
    checkMachines(line, schedule);
    if (line.kind === 'wait') waitedMs += line.durationMs;
    demand(waitedMs <= WAIT_MS_MAX, line, `waits too long. Wait at most ${WAIT_MS_MAX} ms in all.`);
    if (line.kind === 'owner')
      demand(/^s[12]$/u.test(line.storage), line, 'names no storage node. Use s1 or s2.');
    if (line.kind !== 'shape') continue;
    const names = runNamed(line.run, line, schedule).nodes.map(({ id }) => id);
    const isKnown = line.edges.flat().every((name) => names.includes(name));
    demand(isKnown, line, `names a function without a line. Use: ${names.join(', ')}.`);
  }
  for (const run of schedule.runs.values()) checkRun(run);
}

function checkGossip(
  line: Extract<Line, { kind: 'gossip' }>,
  { replicated, storages }: ScriptedSchedule,
): void {
  const { key, from, to } = line;
  demand(replicated.includes(key), line, `needs replicas. Write "replicate ${key}" before it.`);
  demand(
    from !== to && storages.includes(from) && storages.includes(to),
    line,
    `needs two different replicas. Use two of: ${storages.join(', ')}.`,
  );
}

function checkMachines(line: Line, { workers, storages }: ScriptedSchedule): void {
  for (const name of 'from' in line ? [line.from, line.to] : []) {
    demand(
      !isWorkerName(name) || workers.includes(name) || storages.includes(name),
      line,
      `names ${name}, where nothing runs. Use one of: ${[...workers, 'store'].join(', ')}.`,
    );
  }
  if (!('worker' in line) || line.worker === undefined) return;
  const { worker } = line;
  const isUsable = workers.includes(worker)
    ? /^[\p{L}\d][\p{L}\d_-]*$/u.test(worker)
    : line.kind === 'crash';
  demand(isUsable, line, `cannot use ${worker} as a worker. Use a letter, such as A.`);
  demand(
    workers.indexOf(worker) < MACHINES_MAX,
    line,
    `has one worker too many. Use at most ${MACHINES_MAX}.`,
  );
}

function checkRun({ steps, nodes, edges }: ScriptedRun): void {
  for (const [index, step] of steps.entries()) {
    const isNamed = [step.run, step.node].every((name) =>
      /^[\p{L}\d][\p{L}\p{M}\d_'-]*$/u.test(name),
    );
    demand(isNamed, step, 'has an odd name. Use letters, digits and "-" for runs and functions.');
    demand(step.isAwaited, step, 'would not be waited for. Leave out the "&".');
    const worker = nodes.find(({ id }) => id === step.node)?.worker;
    demand(
      step.worker === worker,
      step,
      `moves ${step.node} away from ${worker}. A function runs on one worker: give this one another name.`,
    );
    const earlier = steps.slice(0, index);
    const successor = [...earlier, step].find(({ node }) =>
      edges.some(([from, to]) => from === step.node && to === node),
    );
    demand(
      successor === undefined,
      step,
      `comes after ${successor?.node}, which waits for ${step.node} to end. Move it up, or give its function another name.`,
    );
    const hasBegun = earlier.some(
      ({ node, operation }) => node === step.node && operation.kind !== 'argument',
    );
    demand(
      step.operation.kind !== 'argument' || !hasBegun,
      step,
      'comes after its function has begun. Move it up, or use "get".',
    );
  }
}
