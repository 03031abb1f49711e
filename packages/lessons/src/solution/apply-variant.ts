/**
 * Applies a variant of a task to the solved program.
 */
import type { Variant } from '../format/lesson.ts';
import { initIn, machinesIn, runOf, runsNamedIn, runsOf } from '../format/program-parts.ts';

/** The run that gives a counter its start value. */
const STARTER = 'somebody';

export function applyVariant(
  solved: readonly string[],
  { absent, lines }: Pick<Variant, 'absent' | 'lines'>,
): readonly string[] {
  const replacedRuns = runsOf(lines);
  const replacedKeys = lines.flatMap((line) => initIn(line)?.key ?? []);
  const kept = solved.filter(
    (line) =>
      !runsNamedIn(line).some((run) => absent.includes(run)) &&
      !replacedRuns.includes(runOf(line) ?? '') &&
      !replacedKeys.includes(initIn(line)?.key ?? ''),
  );
  // Start values come first, so that the task's `warm` lines find them.
  const starts = lines.filter((line) => initIn(line) !== undefined);
  const others = lines.filter((line) => !starts.includes(line));
  return [...starts.flatMap((line) => startFor(kept, line)), ...kept, ...others];
}

/** `init` writes a plain value, which a solution that counts could not add to. */
function startFor(program: readonly string[], line: string): readonly string[] {
  const { key, value } = initIn(line) ?? {};
  const isCounted = program.some((each) => each.includes(` count ${key} `));
  if (!isCounted || typeof value !== 'number') return [line];
  const machine = ['Z', 'Y', 'X'].find((name) => !machinesIn(program).includes(name)) ?? 'Z';
  return [
    `${STARTER}.count@${machine} count ${key} ${value}`,
    ...runsOf(program).map((run) => `${run} after ${STARTER}`),
  ];
}
