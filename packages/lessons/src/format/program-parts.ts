/**
 * Assigns each line of a program to the part that a task may open for changes.
 */
import { parseScriptedLine } from '@stormglass/contract/notation';

/** The part of the lines that belong to no run: data, caches, clocks and faults. No task opens it. */
export const SETUP = 'setup';

/** Reads a line of the notation, also behind `maybe`. */
const stepIn = (line: string) => parseScriptedLine(line.replace(/^maybe /u, ''));

export function runOf(line: string): string | undefined {
  const step = parseScriptedLine(line);
  return step?.kind === 'run' ? step.run : undefined;
}

export const runsOf = (lines: readonly string[]): readonly string[] => [
  ...new Set(lines.flatMap((line) => runOf(line) ?? [])),
];

export const levelNameIn = (line: string): string | undefined => /^level (.+)$/u.exec(line)?.[1];

/** Reads `RUN after EARLIER`, which only a program has. */
export function orderIn(line: string) {
  const [, run, earlier = ''] = /^(\S+) after (\S+)$/u.exec(line) ?? [];
  return run === undefined ? undefined : { run, earlier };
}

/** Returns `undefined` for a line that is no notation. */
export function partOf(line: string): string | undefined {
  if (orderIn(line) !== undefined) return 'order';
  if (levelNameIn(line) !== undefined) return 'level';
  const step = stepIn(line);
  if (step === undefined) return undefined;
  if (line.startsWith('maybe ') || !('run' in step)) return SETUP;
  return step.kind === 'continues' ? `session of ${step.run}` : step.run;
}

/** The runs that a line needs: its own, or the two that it orders. */
export function runsNamedIn(line: string): readonly string[] {
  const step = orderIn(line) ?? stepIn(line);
  if (step === undefined || !('run' in step)) return [];
  return 'earlier' in step ? [step.run, step.earlier] : [step.run];
}

export const machinesIn = (lines: readonly string[]): readonly string[] => [
  ...new Set(
    lines.flatMap((line) => {
      const step = stepIn(line);
      const kind = step?.kind;
      const isUse = kind === 'run' || kind === 'warm' || kind === 'crash' || kind === 'late';
      return isUse && step !== undefined && 'worker' in step ? (step.worker ?? []) : [];
    }),
  ),
];

/** Reads `init KEY=VALUE`. */
export function initIn(line: string): { key: string; value: string | number } | undefined {
  const step = parseScriptedLine(line);
  return step?.kind === 'init' ? { key: step.key, value: step.value } : undefined;
}
