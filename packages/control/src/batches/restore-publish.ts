/** Plans to bring back a DAG, its functions and its triggers as one of its publishes has left them. */
import type { BundleImported } from '@stormglass/contract';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import { notFound } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import { shown } from '../service/json-values.ts';
import { dagIdOf } from '../triggers/trigger-archive.ts';
import { type BatchDependencies, NO_HISTORY_CHANGE } from './batch-intent.ts';
import type { Batch } from './batch-writer.ts';
import { continuing } from './deploys.ts';
import { freeName } from './free-name.ts';
import { ImportPlan } from './import-plan.ts';
import { findPublish, loadFunctionsOf, type Publish, publishesOf } from './publishes.ts';

export const noSuchPublish = (dag: string, id: string): Failure => ({
  type: 'version-not-found',
  detail: `${dag} has no publish ${shown(id)}. GET /api/v1/dags/${dag}/publishes lists them.`,
  dag,
});

/** A trigger whose name something else has taken since comes back under a free name. */
function triggersToRestore({ triggers }: BatchDependencies, dagId: string, publish: Publish) {
  const names = new Set<string>();
  const isOfAnother = (name: string) =>
    triggers.get(name) !== undefined && dagIdOf(triggers.get(name)) !== dagId;
  const restored = Array.from(publish.triggers.values(), (trigger) => {
    const name = isOfAnother(trigger.name)
      ? freeName(
          trigger.name,
          (one) => isOfAnother(one) || names.has(one) || publish.triggers.has(one),
        )
      : trigger.name;
    names.add(name);
    return { name, trigger };
  });
  return {
    bodies: restored.map(({ name, trigger }) => {
      const body = triggers.bodyOf(trigger);
      // As after a rollback, a trigger that somebody has paused or resumed stays so.
      return { ...body, name, enabled: (triggers.get(name) ?? body).enabled };
    }),
    // API keys refer to a trigger by its id.
    ids: new Map(
      restored
        .filter(({ trigger }) => triggers.all().every(({ id }) => id !== trigger.id))
        .map(({ name, trigger }) => [name, trigger.id]),
    ),
    removed: triggers
      .all()
      .filter((trigger) => dagIdOf(trigger) === dagId && !names.has(trigger.name))
      .map(({ name }) => name),
  };
}

/** @param newestId the id that the newest publish must have */
export async function planRestore(
  deps: BatchDependencies,
  name: string,
  id: string,
  newestId: string | undefined,
): Promise<Result<Batch & { readonly answer: BundleImported }>> {
  const { catalog } = deps;
  const dag = catalog.dags.find(name);
  if (dag === undefined) return fail(notFound('dag', name));
  const newest = await publishesOf(deps, dag).next();
  if (newestId !== undefined && newest.done !== true && newest.value.id !== newestId) {
    const detail = `${dag.name} has been published again meanwhile, so nothing has changed.`;
    return fail({ type: 'version-conflict', detail, dag: dag.name });
  }
  const publish = await findPublish(deps, dag, id);
  if (publish === undefined) return fail(noSuchPublish(dag.name, id));
  const functions = await loadFunctionsOf(deps, publish);
  const lost = [...publish.functions.values()].find(
    (reference) => !functions.some((kept) => kept.name === reference.name),
  );
  if (lost !== undefined) {
    const detail =
      `The code that ${lost.name} had then is no longer kept, so nothing was restored. ` +
      'Restore a later publish.';
    return fail({ type: 'version-not-found', detail, function: lost.name });
  }
  const { bodies, ids, removed } = triggersToRestore(deps, idOf(dag), publish);
  const planned = await new ImportPlan(deps, {
    functions,
    dags: [{ ...catalog.restorable(publish.drawing.oldest), name: dag.name }],
    triggers: bodies,
    removed: { functions: [], dags: [], triggers: removed },
    onConflict: 'replace',
    enableTriggers: true,
  }).make();
  if (!planned.ok) return planned;
  const noted = Array.from(publish.functions.values(), (before) => ({ name: before.name, before }));
  return succeed({
    ...planned.value,
    functions: await continuing(planned.value.functions, catalog.functions, noted),
    triggerIds: ids,
    keys: [],
    history: NO_HISTORY_CHANGE,
  });
}
