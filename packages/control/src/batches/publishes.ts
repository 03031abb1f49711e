/**
 * Reads the publishes of a DAG from the archives of its versions, its functions and its triggers. So every
 * way of saving is listed. What one batch has saved has one nonce, and is one publish.
 */
import type { Dag, FunctionDefinition } from '@stormglass/core';
import { idOf, referenceTo } from '../catalog/definitions.ts';
import { type EqualVersions, foldEqual } from '../catalog/equal-versions.ts';
import type { Definition, VersionReference } from '../protocol/program.ts';
import type { TriggerChange } from '../tables/change-records.ts';
import type { Trigger } from '../tables/trigger-record.ts';
import { dagIdOf, loadTriggerChanges } from '../triggers/trigger-archive.ts';
import { type BatchDependencies, digestOfTrigger } from './batch-intent.ts';

type Stamp = Pick<Definition, 'savedAtMs' | 'nonce' | 'actor'>;

interface Parts {
  /** By id, with the names that they have now. */
  readonly functions: ReadonlyMap<string, VersionReference>;
  /** By name. */
  readonly triggers: ReadonlyMap<string, Trigger>;
}

/** A DAG as one publish has left it. */
export interface Publish extends Parts, Stamp {
  /** `3` if it has saved version 3 of the DAG, and `3.1` for the next one that has kept that version. */
  readonly id: string;
  readonly drawing: EqualVersions<Dag>;
}

/** A change of one function or one trigger. */
type Step = Stamp &
  (
    | { readonly kind: 'function'; readonly version: VersionReference }
    | { readonly kind: 'trigger'; readonly name: string; readonly after: Trigger | undefined }
  );

const stampOf = ({ savedAtMs, nonce, actor }: Stamp): Stamp => ({ savedAtMs, nonce, actor });

const isSameBatch = (a: Stamp, b: Stamp): boolean => a.nonce !== undefined && a.nonce === b.nonce;

/** Within one millisecond, functions are saved before their DAG, and triggers after it. */
function isBefore(step: Step, dag: Stamp): boolean {
  const lead = (dag.savedAtMs ?? 0) - (step.savedAtMs ?? 0);
  return !isSameBatch(step, dag) && (step.kind === 'function' ? lead >= 0 : lead > 0);
}

function partsAfter(parts: Parts, steps: readonly Step[]): Parts {
  const [functions, triggers] = [new Map(parts.functions), new Map(parts.triggers)];
  for (const step of steps) {
    if (step.kind === 'function') functions.set(step.version.id, step.version);
    else if (step.after === undefined) triggers.delete(step.name);
    else triggers.set(step.name, step.after);
  }
  return { functions, triggers };
}

/** The names of the functions that both have in different versions, and of the triggers that differ. */
export function differencesOf(
  { triggers }: BatchDependencies,
  before: Parts | undefined,
  after: Parts,
) {
  const digestOf = (parts: Parts | undefined, name: string) => {
    const trigger = parts?.triggers.get(name);
    // Pausing a trigger is no publish.
    return trigger && digestOfTrigger({ ...triggers.bodyOf(trigger), enabled: true });
  };
  return {
    functions: [...after.functions.values()]
      .filter(({ id, version }) => (before?.functions.get(id)?.version ?? version) !== version)
      .map(({ name }) => name),
    triggers: [...new Set([...(before?.triggers.keys() ?? []), ...after.triggers.keys()])].filter(
      (name) => digestOf(before, name) !== digestOf(after, name),
    ),
  };
}

/** The archive has what each change replaced, so it is read backward from today's triggers. */
function triggerStepsOf(today: readonly Trigger[], changes: readonly TriggerChange[]) {
  const first = new Map(today.map((trigger) => [trigger.name, trigger]));
  const steps = changes.toReversed().map(({ name, before, ...stamp }): Step => {
    const after = first.get(name);
    if (before === undefined) first.delete(name);
    else first.set(name, before);
    return { ...stamp, kind: 'trigger', name, after };
  });
  return { first, steps: steps.toReversed() };
}

/** Oldest first. */
async function loadFunctionSteps(
  { catalog, cluster }: BatchDependencies,
  newest: FunctionDefinition,
) {
  const steps: Step[] = [];
  const versions = catalog.functions.versionsBelow(newest, Infinity);
  for await (const { oldest } of foldEqual(cluster.ports.turns, versions)) {
    const version = { ...referenceTo(newest), version: oldest.version };
    steps.push({ ...stampOf(oldest), kind: 'function', version });
  }
  return steps.toReversed();
}

/** The step before a function's oldest archived one. A version that was dropped cannot be loaded. */
const stepBefore = (oldest: Step): Step =>
  oldest.kind === 'function' && oldest.version.version > 1
    ? { ...oldest, version: { ...oldest.version, version: oldest.version.version - 1 } }
    : oldest;

/** The last version of each function that the DAG's version has called, even if that is deleted. */
async function loadCalled({ catalog: { functions } }: BatchDependencies, dag: Dag) {
  const called = dag.nodes.flatMap(({ function: name }, at) =>
    name === undefined ? [] : [[dag.functionIds?.[at] ?? name, name] as const],
  );
  const found = await Promise.all(
    Array.from(
      new Map(called),
      async ([id, name]) =>
        functions.newest({ id, name }) ??
        functions.find(name) ??
        (await functions.findDeleted(name, id)),
    ),
  );
  return found.filter((definition) => definition !== undefined);
}

/** Newest first. @param newest the DAG's last version */
export async function* publishesOf(deps: BatchDependencies, newest: Dag): AsyncGenerator<Publish> {
  const { catalog, cluster, triggers } = deps;
  const ofTriggers = triggerStepsOf(
    triggers.all().filter((trigger) => dagIdOf(trigger) === idOf(newest)),
    await loadTriggerChanges(cluster, idOf(newest)),
  );
  const ofFunctions = new Map<string, readonly Step[]>();
  let next: Stamp | undefined;
  for await (const drawing of foldEqual(
    cluster.ports.turns,
    catalog.dags.versionsBelow(newest, Infinity),
  )) {
    const {
      oldest: dag,
      versions: [version],
    } = drawing;
    const lists: (readonly Step[])[] = [];
    for (const called of await loadCalled(deps, dag)) {
      const steps = ofFunctions.get(idOf(called)) ?? (await loadFunctionSteps(deps, called));
      ofFunctions.set(idOf(called), steps);
      lists.push(steps);
    }
    const until = next;
    const steps = [...lists.flat(), ...ofTriggers.steps].filter(
      (step) => !until || isBefore(step, until),
    );
    const isOfFirst = (step: Step) => isBefore(step, dag) || isSameBatch(step, dag);
    const earlier = [
      ...lists.flatMap((list) => list.slice(0, 1).map(stepBefore)),
      ...steps.filter(isOfFirst),
    ];
    let parts = partsAfter({ functions: new Map(), triggers: ofTriggers.first }, earlier);
    const publishes: Publish[] = [{ ...stampOf(dag), ...parts, id: `${version}`, drawing }];
    const later = steps
      .filter((step) => !isOfFirst(step))
      .toSorted((a, b) => (a.savedAtMs ?? 0) - (b.savedAtMs ?? 0));
    for (const batch of Map.groupBy(later, (step) => step.nonce ?? step).values()) {
      const [before, [stamp = {}]] = [parts, batch];
      parts = partsAfter(before, batch);
      if (Object.values(differencesOf(deps, before, parts)).flat().length === 0) continue;
      publishes.push({
        ...stampOf(stamp),
        ...parts,
        id: `${version}.${publishes.length}`,
        drawing,
      });
    }
    yield* publishes.toReversed();
    next = dag;
  }
}

/** Equal versions of a DAG share their publishes, so the id may begin with any of them. */
export async function findPublish(deps: BatchDependencies, newest: Dag, id: string) {
  const [version, ...revision] = id.split('.');
  for await (const publish of publishesOf(deps, newest)) {
    const { versions } = publish.drawing;
    if (versions.includes(Number(version)) && publish.id === [versions[0], ...revision].join('.'))
      return publish;
  }
  return undefined;
}

/** The functions of a publish in their versions of that time, under today's names, if they are still kept. */
export async function loadFunctionsOf(
  { catalog }: BatchDependencies,
  { functions }: Publish,
): Promise<FunctionDefinition[]> {
  const versions = await Promise.all(
    Array.from(functions.values(), async (reference) => {
      const version = await catalog.functions.version(reference);
      return version === undefined ? [] : { ...version, name: reference.name };
    }),
  );
  return versions.flat();
}
