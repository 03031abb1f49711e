/**
 * Deploys and rollbacks: what a deploy remembers and reports, and the plan that takes it back.
 */
import type { BundleImported } from '@stormglass/contract';
import type { Definition } from '../protocol/program.ts';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import { NOUNS } from '../catalog/catalog.ts';
import { type Definitions, referenceTo } from '../catalog/definitions.ts';
import type { Deploy } from '../tables/change-records.ts';
import type { BatchDependencies } from './batch-intent.ts';
import type { Batch, Change, Names } from './batch-writer.ts';
import { changeAdding, type HistoryChange, lastDeployIn } from './deploy-history.ts';
import { type Drafts, ImportPlan } from './import-plan.ts';

type Named = readonly { readonly name: string }[];

const namesOf = (list: Named): string[] => list.map(({ name }) => name);

/** The names that the space has and the drafts lack. */
export function namesBeyond({ catalog, triggers }: BatchDependencies, drafts: Drafts): Names {
  const beyond = (present: Named, own: Named): string[] =>
    [...new Set(namesOf(present)).difference(new Set(namesOf(own)))].toSorted();
  return {
    functions: beyond(catalog.functions.all(), drafts.functions),
    dags: beyond(catalog.dags.all(), drafts.dags),
    triggers: beyond(triggers.all(), drafts.triggers),
  };
}

/** Notes what the names of a deploy mean now. A deploy that changes nothing is not remembered. */
export function historyOfDeploy(
  { cluster, catalog, triggers }: BatchDependencies,
  drafts: Drafts,
  batch: Omit<Batch, 'keys'>,
): Promise<HistoryChange> | undefined {
  const { removed } = batch;
  const changes = [batch.functions, batch.dags, batch.triggers, ...Object.values(removed ?? {})];
  if (changes.flat().length === 0) return undefined;
  const namesIn = (list: keyof Names) => [...namesOf(drafts[list]), ...(removed?.[list] ?? [])];
  const noted = (named: (name: string) => Definition | undefined) => (name: string) => {
    const before = named(name);
    return { name, before: before && referenceTo(before) };
  };
  const states = new Map(batch.triggers.map(({ name, enabled }) => [name, enabled]));
  return changeAdding(cluster, {
    functions: namesIn('functions').map(noted(catalog.functions.named)),
    dags: namesIn('dags').map(noted(catalog.dags.named)),
    triggers: namesIn('triggers').map((name) => {
      const before = triggers.get(name);
      return {
        name,
        before: before && triggers.withTargetName(before),
        isSwitched: states.has(name) && states.get(name) !== before?.enabled,
      };
    }),
  });
}

const NOTHING_BEFORE: Failure = {
  type: 'version-not-found',
  detail: 'The server remembers no deploy before the last one, so nothing has changed.',
};

async function versionsOf<T extends Definition>(
  definitions: Definitions<T>,
  noted: Deploy['functions'],
): Promise<Result<readonly T[]>> {
  const { kind } = definitions;
  const versions: T[] = [];
  for (const { name, before } of noted) {
    if (before === undefined) continue;
    const version = await definitions.version(before);
    if (version === undefined) {
      const detail = `The server no longer has version ${before.version} of the ${NOUNS[kind]} ${name}, so nothing has changed. Deploy the earlier folder.`;
      return fail({ type: 'version-not-found', detail, [kind]: name });
    }
    versions.push({ ...version, name });
  }
  return succeed(versions);
}

/** A pruned definition goes on with its id, by which its versions and API keys know it. */
async function continuing<Draft extends { readonly name: string }, T extends Definition>(
  changes: readonly Change<Draft, T>[],
  definitions: Definitions<T>,
  noted: Deploy['functions'],
): Promise<Change<Draft, T>[]> {
  const ids = new Map(noted.map(({ name, before }) => [name, before?.id]));
  const deleted = await definitions.deleted();
  return changes.map((change) => ({
    ...change,
    continues: deleted.find(({ id }) => id === ids.get(change.draft.name)),
  }));
}

/** Brings back what the names of the last deploy meant before it, also where they have changed since. */
export async function planRollback(
  deps: BatchDependencies,
): Promise<Result<Batch & { readonly answer: BundleImported }>> {
  const { cluster, catalog, triggers } = deps;
  const last = await lastDeployIn(cluster);
  if (last === undefined) return fail(NOTHING_BEFORE);
  const { deploy, change } = last;
  const functions = await versionsOf(catalog.functions, deploy.functions);
  if (!functions.ok) return functions;
  const dags = await versionsOf(catalog.dags, deploy.dags);
  if (!dags.ok) return dags;
  const created = (list: keyof Names, find: (name: string) => unknown): string[] =>
    deploy[list].flatMap(({ name, before }) => (!before && find(name) !== undefined ? name : []));
  const planned = await new ImportPlan(deps, {
    functions: functions.value,
    dags: dags.value,
    triggers: deploy.triggers.flatMap(({ name, before, isSwitched = false }) => {
      if (before === undefined) return [];
      // A trigger that somebody has switched off since stays off.
      const { enabled } = (isSwitched ? undefined : triggers.get(name)) ?? before;
      return [{ ...triggers.savedBodyOf(before), name, enabled }];
    }),
    removed: {
      functions: created('functions', catalog.functions.named),
      dags: created('dags', catalog.dags.named),
      triggers: created('triggers', (name) => triggers.get(name)),
    },
    onConflict: 'replace',
    enableTriggers: true,
  }).make();
  if (!planned.ok) return planned;
  return succeed({
    ...planned.value,
    functions: await continuing(planned.value.functions, catalog.functions, deploy.functions),
    dags: await continuing(planned.value.dags, catalog.dags, deploy.dags),
    triggerIds: new Map(
      deploy.triggers.flatMap(({ name, before }) => (before ? [[name, before.id]] : [])),
    ),
    keys: [],
    history: change,
  });
}
