/**
 * The parts of `npm run simulate` that work on one schedule: shrink, trace and replay.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { printable } from '@stormglass/core';
import { runSchedule, findViolations } from '../../run/run-schedule.ts';
import { lengthOf, describeSchedule } from '../../schedule/describe-schedule.ts';
import type { SeededSchedule } from '../../schedule/scenario.ts';
import { parseScheduleText, scheduleText } from '../../schedule/schedule-text.ts';
import { shrinkSchedule } from '../../shrink/shrink-schedule.ts';
import { describeTrace } from '../../trace/describe-trace.ts';
import type { TraceStep } from '../../trace/trace-step.ts';
import { workloadFunctions } from '../../workload/workload.ts';
import type { SeedChecks } from './seed-checks.ts';

const FOLDER = '.cache/simulate';
/** Trace lines printed; the full trace goes to a file. */
const SHOWN_TRACE_MAX = 150;

/** Shrinks a schedule that breaks a rule, and writes it to a file named `name`. */
export async function shrinkAndReport(name: string, schedule: SeededSchedule): Promise<void> {
  const [violation] = await findViolations(schedule);
  if (violation === undefined) {
    process.stdout.write(`${name} breaks no rule when it is run again\n`);
    return;
  }
  const shrunk = await shrinkSchedule(schedule, {
    violation,
    violationsOf: (smaller) => findViolations(smaller),
  });
  const minimal = shrunk.isMinimal ? 'nothing more can be left out' : 'all runs are used up';
  mkdirSync(FOLDER, { recursive: true });
  const path = join(FOLDER, `${name}.json`);
  writeFileSync(path, scheduleText(shrunk.schedule));
  const trace = await traceOf(shrunk.schedule);
  writeFileSync(join(FOLDER, `${name}.trace.txt`), textOf(trace));
  process.stdout.write(
    [
      `${name} shrunk from ${lengthOf(schedule)} to ${lengthOf(shrunk.schedule)} operations and ` +
        `faults in ${shrunk.runs} runs, ${minimal}:`,
      ...describeSchedule(shrunk.schedule).map((line) => `  ${line}`),
      `  ${shrunk.violation.kind}: ${shrunk.violation.sentence}`,
      `  Again: npm run simulate -- --replay ${path}`,
      '',
      ...trace.slice(0, SHOWN_TRACE_MAX),
      ...(trace.length > SHOWN_TRACE_MAX ? [`The rest is in ${FOLDER}/${name}.trace.txt`] : []),
      '',
    ].join('\n'),
  );
}

/** Prints everything that happens in a schedule; true when it breaks no rule. */
export async function printTrace(schedule: SeededSchedule, checks: SeedChecks): Promise<boolean> {
  const trace = await traceOf(schedule, checks.isStrict);
  process.stdout.write(textOf([...describeSchedule(schedule), '', ...trace]));
  const violations = await findViolations(schedule, checks);
  const sentences = violations.map(({ kind, sentence }) => `${kind}: ${sentence}`);
  process.stdout.write(textOf(['', ...(sentences.length === 0 ? ['breaks no rule'] : sentences)]));
  return violations.length === 0;
}

async function traceOf(schedule: SeededSchedule, isStrict = true): Promise<readonly string[]> {
  const steps: TraceStep[] = [];
  await runSchedule(schedule, { isStrict, trace: (step) => steps.push(step) });
  return describeTrace(schedule.scenario, steps);
}

const textOf = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

/** Runs and prints a schedule; returns true if it breaks no rule. */
export async function replaySchedule(text: string): Promise<boolean> {
  const schedule = parseScheduleText(text, workloadFunctions);
  const violations = await findViolations(schedule);
  const sentences = violations.map(({ kind, sentence }) => `  ${kind}: ${sentence}`);
  const verdict = violations.length === 0 ? ['  breaks no rule'] : sentences;
  process.stdout.write(
    `${[...describeSchedule(schedule), ...verdict].map(printable).join('\n')}\n`,
  );
  return violations.length === 0;
}
