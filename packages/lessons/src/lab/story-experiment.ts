/**
 * Turns a story into an experiment of the Lab: each run as real functions, the story's order as the
 * schedule, and the lesson's anomalies as the rule.
 */
import type { ExperimentInput } from '@stormglass/contract/lab';
import { parseScriptedLine, type RunStep, type ScriptedLine } from '@stormglass/contract/notation';
import { type ConsistencyLevel, must } from '@stormglass/core';
import type { Lesson } from '../format/lesson.ts';
import { codeOf, UPSTREAM } from './story-code.ts';
import { ruleAgainst } from './story-rule.ts';

/** The contract's `MAIN_RUN`. Its module would bring the schemas into a lesson's page. */
const MAIN = 'main';

type Step = RunStep & { readonly isWarming?: boolean };

/** The Lab's names are ASCII. */
const nameOf = (text: string): string =>
  text.replaceAll(/[^\w-]/gu, (letter) => `_${letter.codePointAt(0)?.toString(16)}`);

const keyText = (key: string): string => (/[\s",=]/u.test(key) ? JSON.stringify(key) : key);

function readLines(texts: readonly string[]): readonly ScriptedLine[] {
  return texts
    .flatMap((text) => (text.startsWith('#') ? [] : (parseScriptedLine(text) ?? [])))
    .map((line) => ({
      ...line,
      ...('worker' in line && line.worker !== undefined && { worker: nameOf(line.worker) }),
      ...('node' in line && { node: nameOf(line.node) }),
    }));
}

/** After the start, a cache is warmed as in the story's simulation: by a run that reads the keys. */
const withWarmingRuns = (lines: readonly ScriptedLine[]): readonly (ScriptedLine | Step)[] =>
  lines.flatMap((line, index): (ScriptedLine | Step)[] =>
    line.kind === 'warm'
      ? line.keys.map((key) => ({
          kind: 'run',
          run: `warm-${line.worker}-${index}`,
          node: 'read',
          worker: line.worker,
          operation: { kind: 'get', key },
          isAwaited: true,
          isWarming: true,
        }))
      : [line],
  );

function movesOf(
  lines: readonly ScriptedLine[],
  labName: (run: string) => string,
  workers: readonly string[],
): readonly string[] {
  const steps = lines.filter((line) => line.kind === 'run');
  const stepMoves = (step: RunStep): string[] => {
    const { run, node, worker, operation } = step;
    const place = `${labName(run)}.${node}@${worker}`;
    const verb = operation.kind === 'count' ? 'merge' : operation.kind;
    const move = `${place} ${verb}${'key' in operation ? ` ${keyText(operation.key)}` : ''}`;
    const isLast = steps.findLast((each) => each.run === run && each.node === node) === step;
    return isLast && verb !== 'fail' ? [move, `${place} return`] : [move];
  };
  return lines.flatMap((line, index) => {
    if (line.kind === 'run') return stepMoves(line);
    if (line.kind === 'init' || line.kind === 'write')
      return `write ${keyText(line.key)}=${JSON.stringify(line.value)}`;
    if (line.kind === 'erase') return `erase ${keyText(line.key)}`;
    if (line.kind === 'gossip')
      return `gossip ${keyText(line.key)} from ${line.from} to ${line.to}`;
    if (line.kind === 'wait') return `wait ${line.durationMs}`;
    if (line.kind === 'evict') return `evict ${line.worker}:${line.keys.map(keyText).join()}`;
    const made = steps.filter((step) => lines.indexOf(step) < index);
    if (line.kind === 'push') {
      const used = made.flatMap(({ operation }) => ('key' in operation ? operation.key : []));
      return (line.worker === undefined ? workers : [line.worker]).flatMap((worker) =>
        [...new Set(line.keys.length > 0 ? line.keys : used)].map(
          (key) => `push ${keyText(key)} to ${worker}`,
        ),
      );
    }
    // Results between workers wait for their step anyway, so a link that is held or lost needs no move.
    if (line.kind !== 'crash') return [];
    // In a story the next attempt catches up by itself. In the Lab it takes its steps again.
    const restarts = (run: string): boolean =>
      steps.some((step) => step.run === run && !made.includes(step)) &&
      steps.some((step) => step.run === run && step.worker === line.worker);
    return [`crash ${line.worker}`, ...made.filter(({ run }) => restarts(run)).flatMap(stepMoves)];
  });
}

function replicasOf(lines: readonly ScriptedLine[]): Partial<ExperimentInput> {
  const storages = ['s1', 's2', 's3'];
  const replicas = lines.flatMap((line) =>
    line.kind === 'replicate' ? { key: line.key, count: storages.length } : [],
  );
  return replicas.length === 0 ? {} : { storages, replicas };
}

/** For the lines of a story that `fitsTheLab`. */
export function experimentOfStory(
  { title, where }: Pick<Lesson, 'title' | 'where'>,
  texts: readonly string[],
  level: ConsistencyLevel,
): ExperimentInput {
  const all = readLines(texts);
  const start = all.findIndex(
    ({ kind }) => !['init', 'warm', 'continues', 'replicate'].includes(kind),
  );
  const opening = all.slice(0, start);
  const lines = withWarmingRuns(all.slice(start));
  const steps: readonly Step[] = lines.filter((line) => line.kind === 'run');
  const byRun = Map.groupBy(steps, ({ run }) => run);
  const continued = (run: string) =>
    all.filter((line) => line.kind === 'continues').find((line) => line.run === run)?.earlier;
  const claims = where.map(({ claim }) => claim);
  // The Lab draws the main run, so that is the one which sees the anomaly. It cannot continue a session.
  const watchers = claims
    .flatMap(({ alternatives }) => alternatives.flat())
    .flatMap((each) => ('run' in each ? each.run : []));
  const main = must(
    [...watchers, ...byRun.keys()].find((run) => byRun.has(run) && continued(run) === undefined),
    'a run of the story',
  );
  const labName = (run: string): string =>
    run === main ? MAIN : nameOf(run === MAIN ? '_main' : run);
  const runs = new Map(
    [...byRun].map(([run, own]) => [run, { name: labName(run), nodes: codeOf(own) }]),
  );
  const partsOf = (run: string) => {
    const { nodes } = must(runs.get(run), run);
    return {
      dag: {
        name: nameOf(run),
        nodes: nodes.map(({ id }) => ({ id, function: `${nameOf(run)}-${id}` })),
        edges: nodes
          .slice(1)
          .map(({ id }, at) => ({ from: nodes[at]?.id ?? '', to: id, parameter: UPSTREAM })),
      },
      placement: Object.fromEntries(nodes.map(({ id, worker }) => [id, worker])),
      arguments: Object.fromEntries(
        nodes.map(({ id, references }) => [
          id,
          Object.fromEntries(references.map(({ variable, key }) => [variable, { $ref: key }])),
        ]),
      ),
    };
  };
  const others = [...runs.keys()].filter((run) => run !== main);
  const workers = [
    ...new Set(all.flatMap((line) => ('worker' in line && line.worker) || [])),
  ].toSorted();
  const warmed = Map.groupBy(
    opening.filter((line) => line.kind === 'warm'),
    ({ worker }) => worker,
  );
  return {
    stormglass: 1,
    title,
    level,
    workers,
    ...replicasOf(all),
    ...partsOf(main),
    functions: [...runs].flatMap(([run, { nodes }]) =>
      nodes.map(({ id, source }) => ({ name: `${nameOf(run)}-${id}`, source })),
    ),
    dags: others.map((run) => partsOf(run).dag),
    runs: others.map((run) => {
      const { dag, ...parts } = partsOf(run);
      const earlier = continued(run);
      return {
        name: labName(run),
        dag: dag.name,
        ...parts,
        ...(earlier !== undefined && { continues: labName(earlier) }),
        ...(byRun.get(run)?.[0]?.isWarming === true && { level: 'lww' as const }),
      };
    }),
    data: opening.flatMap((line) =>
      line.kind === 'init' ? { key: line.key, value: line.value } : [],
    ),
    caches: Object.fromEntries(
      [...warmed].map(([worker, own]) => [worker, own.flatMap(({ keys }) => keys)]),
    ),
    schedule: movesOf(lines, labName, workers).join('\n'),
    rule: ruleAgainst(claims, runs),
  };
}
