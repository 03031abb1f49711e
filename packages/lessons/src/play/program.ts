/**
 * Reads a program: a schedule whose order is open. It adds two lines to the notation:
 *
 *     maybe warm A:k     the step happens anywhere, or not at all
 *     b after a          the run b begins when a is answered; `b continues a` implies it
 */
import {
  isStep,
  isWorkerName,
  type Line,
  parseLine,
  type RunLine,
  ScheduleError,
  scheduleOf,
  type ScriptedSchedule,
  type SourceLine,
  sourceLines,
  type StageLine,
} from '@stormglass/simulator/scripted';
import { orderIn } from '../format/program-parts.ts';
import { checkLength, checkLines, demand, runNamed } from './check-lines.ts';

export type Step = RunLine | StageLine;

export interface Program {
  /** The lines that every interleaving begins with. */
  readonly opening: readonly Line[];
  readonly runs: ScriptedSchedule['runs'];
  readonly optional: readonly Step[];
  /** Run → the runs that it waits for, directly or not. */
  readonly after: ReadonlyMap<string, readonly string[]>;
}

interface Order extends SourceLine {
  readonly run: string;
  readonly earlier: string;
}

/** Each doubles the interleavings at least, so one more would always exceed the budget. */
const OPTIONAL_MAX = 10;

export const isRead = ({ operation: { kind } }: RunLine): boolean =>
  kind === 'get' || kind === 'all' || kind === 'argument';
export const isWrite = ({ operation: { kind } }: RunLine): boolean =>
  kind === 'put' || kind === 'count' || kind === 'delete';
const isFlush = ({ operation }: RunLine): boolean => operation.kind === 'flush';

/** Throws a `ScheduleError` if a line cannot be read or played. */
export function parseProgram(texts: readonly string[]): Program {
  const sources = sourceLines(texts);
  checkLength(sources);
  const lines: Line[] = [];
  const optional: Step[] = [];
  const orders: Order[] = [];
  for (const source of sources) {
    const order = orderIn(source.text);
    if (order !== undefined) orders.push({ ...source, ...order });
    else if (source.text.startsWith('maybe '))
      optional.push(parseOptional(source, optional.length));
    else lines.push(parseLine(source));
  }
  if (optional.some(({ kind }) => kind === 'crash')) lines.push(...finalFlushes(lines));
  const schedule = scheduleOf(lines);
  const all = [...lines, ...optional];
  const whole = scheduleOf(all);
  checkLines(all, whole);
  checkOptional(optional, whole);
  return {
    opening: [
      ...schedule.steps.filter(({ kind }) => kind !== 'run'),
      ...lines.filter((line) => !isStep(line)),
    ],
    runs: schedule.runs,
    optional,
    after: closureOf([...orders, ...lines.filter((line) => line.kind === 'continues')], schedule),
  };
}

/**
 * A run is answered with its last step, so no crash could come between a final flush and the answer.
 * Repeating that flush changes nothing and opens the gap.
 */
const finalFlushes = (lines: readonly Line[]): readonly RunLine[] =>
  [...scheduleOf(lines).runs.values()].flatMap(({ steps }) => {
    const last = steps.at(-1);
    return last !== undefined && isFlush(last) ? { ...last } : [];
  });

function parseOptional(source: SourceLine, index: number): Step {
  demand(index < OPTIONAL_MAX, source, `is one "maybe" too many. Use at most ${OPTIONAL_MAX}.`);
  const line = parseLine({ ...source, text: source.text.replace(/^maybe +/u, '') });
  if (isStep(line) && line.kind !== 'clock') return line;
  throw new ScheduleError(source, 'holds for the whole program or not at all. Leave out "maybe".');
}

function checkOptional(optional: readonly Step[], { runs }: ScriptedSchedule): void {
  for (const step of optional) {
    if (step.kind === 'run')
      demand(
        runs.get(step.run)?.steps.length === 1,
        step,
        'is a part of a longer run. Leave out "maybe", or give the run another name.',
      );
  }
  // A program that avoids all machines that may die would hold without ever meeting a crash.
  const mortal = optional.flatMap((step) =>
    step.kind === 'crash' && isWorkerName(step.worker) ? step.worker : [],
  );
  // Only a crash after a flush can repeat its writes.
  const calls = [...runs.values()].flatMap(({ steps }) =>
    steps.slice(Math.max(0, steps.findLastIndex(isFlush))),
  );
  const [first] = calls;
  if (first === undefined || mortal.length === 0) return;
  demand(
    calls.some(({ worker }) => mortal.includes(worker)),
    first,
    `avoids the workers that may die. Run it on ${mortal.join(' or ')}.`,
  );
}

function closureOf(orders: readonly Order[], schedule: ScriptedSchedule): Program['after'] {
  const after = new Map([...schedule.runs.keys()].map((name): [string, string[]] => [name, []]));
  for (const order of orders.toSorted((a, b) => a.lineIndex - b.lineIndex)) {
    const { name } = runNamed(order.run, order, schedule);
    const awaited = [
      runNamed(order.earlier, order, schedule).name,
      ...(after.get(order.earlier) ?? []),
    ];
    demand(
      !awaited.includes(name),
      order,
      `makes ${name} wait for itself. Leave out one "after" or "continues".`,
    );
    for (const [run, earlier] of after) {
      if (run === name || earlier.includes(name))
        after.set(run, [...new Set([...earlier, ...awaited])]);
    }
  }
  return after;
}
