/**
 * The check of a definition's paths into its arguments: `runName` and each limit's `key` must
 * begin with a port that a request can fill.
 */
import { type Failure, planDag } from '@stormglass/core';
import { shown } from '../service/json-values.ts';
import type { DagDraft, FunctionDraft } from './drafts.ts';
import { kindOf } from './handlers.ts';
import type { Lookup } from './invoked-names.ts';

type Draft = DagDraft | FunctionDraft;

interface Find extends Pick<Lookup, 'function'> {
  readonly dag: (name: string) => DagDraft | undefined;
}

const PORTS_SHOWN_MAX = 20;

/** The ports that a request can fill; `undefined` for an invalid DAG, which is reported elsewhere. */
function portsOf(draft: Draft, find: Find): readonly string[] | undefined {
  if (!('nodes' in draft)) return draft.parameters.map(({ name }) => name);
  const findDag = (name: string) => {
    const dag = find.dag(name);
    return dag && { version: 0, ...dag };
  };
  const plan = planDag({ ...draft, version: 0 }, find.function, findDag);
  if (!plan.ok) return undefined;
  return [...plan.value.values()].flatMap(({ id, parameters, fromEdges }) =>
    parameters.flatMap(({ name }) => (fromEdges.has(name) ? [] : `${id}.${name}`)),
  );
}

function checkPaths(draft: Draft, find: Find): Failure | undefined {
  const ports = portsOf(draft, find);
  const paths = (draft.limits ?? []).map(({ key }, at) => ({ field: `limits/${at}/key`, key }));
  for (const { field, key } of [...paths, { field: 'runName', key: draft.runName }]) {
    if (key === undefined || ports === undefined) continue;
    if (ports.some((port) => `${key.replace('[', '.')}.`.startsWith(`${port}.`))) continue;
    const wanted = 'nodes' in draft ? 'a node and one of its open ports' : 'a parameter';
    const known = ports.slice(0, PORTS_SHOWN_MAX).join(', ') || 'none';
    const detail =
      `${field} is ${shown(key)}, and has to begin with ${wanted}. ` +
      `${draft.name} has: ${known}.`;
    return { type: 'invalid-request', detail };
  }
  return undefined;
}

/** Checks the paths in the definition's `limits` and `runName`, looking up callees with `find`. */
export function checkRunLimits(draft: Draft, find: Find): Failure | undefined {
  if ((draft.limits ?? draft.runName) === undefined) return undefined;
  const refusal = checkPaths(draft, find);
  return refusal && { ...refusal, [kindOf(draft)]: draft.name };
}
