/**
 * Finds signs that a solution avoids a task's rules instead of meeting them. Rules see only values, so a
 * reader that first writes the wanted value holds unless a variant has other values. An honest solution
 * can show these signs too, which is why they leave the verdict as it is and ask for a person's judgement.
 */
import type { Task } from '../format/lesson.ts';
import { runOf, runsOf } from '../format/program-parts.ts';
import { capitalized } from '../format/text.ts';
import { applySolution } from './apply-solution.ts';

interface Write {
  readonly run: string;
  readonly verb: string;
  readonly key: string;
  readonly value: string;
}

const writesIn = (lines: readonly string[]): readonly Write[] =>
  lines.flatMap((line) => {
    const [, verb, key = '', value = ''] =
      /@\S+ (put|count|delete) ([^\s=]+)[ =]?(.*?)(?: if .*)?$/u.exec(line) ?? [];
    return verb === undefined ? [] : { run: runOf(line) ?? '', verb, key, value };
  });

const isAddition = ({ verb, key, value }: Write): boolean =>
  verb === 'count' || value.startsWith(`${key}+`);

/** Several numbers under one key are the same value however they are joined: `6-and-4`, `6/4`. */
function meaningOf(write: Write): string {
  const numbers = write.value.match(/\d+/gu) ?? [];
  const value = numbers.length > 1 && !isAddition(write) ? numbers.join() : write.value;
  return [write.run, write.verb, write.key, value].join(' ');
}

const countOf = (write: Write, writes: readonly Write[]): number =>
  writes.filter((each) => meaningOf(each) === meaningOf(write)).length;

/** The sum that a run counts on a key; `undefined` if it counts nothing there. */
function countedIn(writes: readonly Write[], { run, key }: Write): number | undefined {
  const own = writes.filter(
    (each) => each.verb === 'count' && each.run === run && each.key === key,
  );
  return own.length === 0 ? undefined : own.reduce((sum, { value }) => sum + Number(value), 0);
}

function remarkOnWrite(
  write: Write,
  solved: readonly Write[],
  foreseen: readonly (readonly Write[])[],
  hasVariants: boolean,
): string | undefined {
  const { run, verb, key, value } = write;
  const person = capitalized(run);
  const usual = foreseen.flat().filter((each) => each.run === run && each.key === key);
  if (usual.length === 0) return `${person} changes ${key}, which is not ${person}'s job.`;
  // Variants have other start values and people, so they show whether the additions are right.
  if (hasVariants && isAddition(write)) return undefined;
  const isUsualSum = foreseen.some((each) => countedIn(each, write) === countedIn(solved, write));
  if (verb === 'count' && isUsualSum) return undefined;
  const timesMax = Math.max(...foreseen.map((writes) => countOf(write, writes)));
  if (timesMax > 0) {
    const isRepeated = isAddition(write) && countOf(write, solved) > timesMax;
    return isRepeated ? `${person} adds to ${key} more often than the task asks.` : undefined;
  }
  if (verb === 'delete') return `${person} deletes ${key}, which the task does not ask for.`;
  if (isAddition(write)) return `${person} adds another amount to ${key} than the task asks.`;
  return usual.every(isAddition)
    ? `${person} writes the total instead of counting.`
    : `${person} writes ${key}=${value}, which the task does not ask for.`;
}

/** The search brings stale copies and crashes to every machine, but no other fault. */
const faultsEscaped = (lines: readonly string[]): readonly string[] =>
  lines.filter((line) => {
    const machine = /^(?:maybe )?(?:clock|evict) ([^\s:]+)/u.exec(line)?.[1];
    return machine !== undefined && !lines.some((each) => each.includes(`@${machine} `));
  });

export function remarksOn(task: Task, solved: readonly string[]): readonly string[] {
  const { program, tries, rules, variants } = task;
  const right = tries.flatMap(({ isRight, lines }) => {
    const applied = applySolution(task, lines.join('\n'));
    return isRight && applied.verdict === 'allowed' ? [applied.lines] : [];
  });
  const watched = rules
    .flatMap(({ claim }) => claim.alternatives.flat())
    .flatMap((condition) => ('key' in condition ? condition.key : []));
  const writes = writesIn(solved);
  const foreseen = [program, ...tries.map(({ lines }) => lines)].map(writesIn);
  const isWriter = (run: string) => (lines: readonly string[]) =>
    writesIn(lines).some((write) => write.run === run);
  const remarks = [
    ...writes
      .filter(({ key }) => watched.includes(key))
      .flatMap((write) => remarkOnWrite(write, writes, foreseen, variants.length > 0) ?? []),
    ...runsOf(program)
      .filter((run) => [program, ...right].every(isWriter(run)) && !isWriter(run)(solved))
      .map((run) => `${capitalized(run)} no longer writes anything.`),
    ...faultsEscaped(solved)
      .filter((line) => ![program, ...right].flatMap(faultsEscaped).includes(line))
      .map((line) => `Nothing runs on the worker that "${line}" is about.`),
  ];
  return [...new Set(remarks)];
}
