/** Publishes some nodes as a new DAG, since a node runs only a published one. */
import { importBundle } from '@stormglass/client';
import { type DagName, type FunctionName, functionsCalledBy } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { loadDags } from '../../base/document/callee-store.ts';
import { type DagDocument, toDagBody } from '../../base/document/document.ts';
import {
  functionStoreOf,
  loadSource,
  unpublishedOf,
  withCode,
} from '../../base/document/function-store.ts';
import { respondersOf } from '../../base/document/responders.ts';

/** The part's functions that were never published. They go with it, which nobody else can notice. */
export const newFunctionsOf = (backend: Backend, part: DagDocument): FunctionName[] =>
  [...new Set(functionsCalledBy(part))].filter(
    (name) => unpublishedOf(functionStoreOf(backend).getState(), name) !== undefined,
  );

/** A run brings only the drafts of its own nodes, so one inside the part would silently stop counting. */
export function draftRefusal(backend: Backend, part: DagDocument): string | undefined {
  const state = functionStoreOf(backend).getState();
  const changed = functionsCalledBy(part).find(
    (name) => state.drafts.has(name) && unpublishedOf(state, name) === undefined,
  );
  return (
    changed &&
    `A sub-DAG runs the published code, and ${changed} has a draft. Publish or discard the ` +
      'draft first.'
  );
}

/** The part with its top left corner at the origin. */
function atOrigin(part: DagDocument): DagDocument {
  const places = [...part.places.values()];
  const [left, top] = [
    Math.min(...places.map(({ x }) => x)),
    Math.min(...places.map(({ y }) => y)),
  ];
  const moved = [...part.places].map(
    ([id, { x, y }]) => [id, { x: x - left, y: y - top }] as const,
  );
  return { ...part, places: new Map(moved) };
}

/** Resolves to an error message, or to `undefined` on success. It replaces nothing that exists. */
export async function publishPart(
  backend: Backend,
  name: DagName,
  part: DagDocument,
): Promise<string | undefined> {
  const { drafts } = functionStoreOf(backend).getState();
  const functions = newFunctionsOf(backend, part).flatMap((functionName) => {
    const draft = drafts.get(functionName);
    return draft === undefined ? [] : { ...withCode(draft.unpublished, draft), name: functionName };
  });
  const paths = [`dags/${name}`, ...functions.map((fn) => `functions/${fn.name}`)];
  const saved = await importBundle(backend, {
    stormglass: 2,
    onConflict: 'replace',
    functions,
    dags: [
      {
        ...toDagBody(atOrigin(part)),
        name,
        respondWith: respondersOf(part),
      },
    ],
    ifMatch: Object.fromEntries(paths.map((path) => [path, null])),
  });
  if (!saved.ok) return saved.problem.detail;
  await Promise.all([loadDags(backend), ...functions.map((fn) => loadSource(backend, fn.name))]);
  return undefined;
}
