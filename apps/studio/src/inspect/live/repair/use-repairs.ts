/** The repairs that are offered for a loss, and making one the draft. */
import { type ApiResult, listDags } from '@stormglass/client';
import type { DagDetail, FunctionDetail } from '@stormglass/contract';
import type { Repair, Repairs } from '@stormglass/functions/repair';
import { useMemo } from 'react';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import { useRequest } from '../../../base/backend/queries.ts';
import { setLevel, useDocument } from '../../../base/document/document-store.ts';
import { levelOf } from '../../../base/document/document.ts';
import {
  editFunction,
  functionStoreOf,
  loadSource,
  setDraft,
  unpublishedOf,
  useFunctions,
} from '../../../base/document/function-store.ts';
import { trafficStoreOf } from '../../../base/traffic/traffic-store.ts';
import { deferredModule } from '../../../base/ui/deferred-module.ts';
import type { Loss } from '../updates.ts';
import { functionsOf, sharersOf } from './neighbours.ts';
import { hasOwnCode } from '../../../base/blocks/program.ts';
import { isBlockNode } from '../../../base/document/block-functions.ts';

/** The parser loads only when an update has been lost, or a draft is tried. */
const useRepairModule = deferredModule(() => import('@stormglass/functions/repair'));

interface Published {
  readonly dags: readonly DagDetail[];
  /** The functions of the DAG and of its sub-DAGs. */
  readonly functions: readonly FunctionDetail[];
  /** The functions of each other DAG that shares one of them. */
  readonly sharers: readonly (readonly FunctionDetail[])[];
}

async function loadPublished(backend: Backend, dag: DagDetail): Promise<ApiResult<Published>> {
  const dags = await listDags(backend);
  if (!dags.ok) return dags;
  const own = functionsOf(dag, dags.value);
  const shared = sharersOf(dag, dags.value);
  const names = new Set([...own, ...shared.flat()]);
  const loaded = await Promise.all(
    [...names].map(async (name): Promise<ApiResult<FunctionDetail>> => {
      const value = unpublishedOf(functionStoreOf(backend).getState(), name);
      return value === undefined ? loadSource(backend, name) : { ok: true, value };
    }),
  );
  const details = loaded.flatMap((one) => (one.ok ? one.value : []));
  const named = (some: readonly string[]) => details.filter(({ name }) => some.includes(name));
  const value = { dags: dags.value, functions: named(own), sharers: shared.map(named) };
  return loaded.find((one) => !one.ok) ?? { ok: true, value };
}

export interface Offer extends Repairs, Published {
  /** The node of this DAG that calls the function at the place. */
  readonly node: string | undefined;
  /** The node that has lost the update, if it is a block, whose code is not to be repaired. */
  readonly block: string | undefined;
  /** The repairs that the draft holds. */
  readonly applied: readonly Repair['kind'][];
  /** Undoes the other repair, and keeps what the user has changed. */
  readonly apply: (repair: Repair) => void;
}

const sourceOf = (repair: Repair | undefined) => repair?.draft?.functions?.[0]?.source;

export function useRepairs(dag: DagDetail, loss: Pick<Loss, 'key' | 'node'> | undefined) {
  const backend = useBackend();
  const { value: published, problem } = useRequest(
    ['repairs', dag.name, dag.etag ?? dag.nodes],
    () => loadPublished(backend, dag),
  );
  const { repairsOf } = useRepairModule() ?? {};
  const drafts = useFunctions((state) => state.drafts);
  const level = levelOf(useDocument());
  const { key, node } = loss ?? {};
  const offer = useMemo((): Offer | undefined => {
    if (published === undefined || repairsOf === undefined) return undefined;
    const { sharers } = published;
    const plain = repairsOf({ dag, functions: published.functions, sharers, key, node });
    const name = plain.place?.function ?? '';
    const rewritten = sourceOf(plain.repairs.find(({ kind }) => kind === 'update'));
    const isRewritten = rewritten !== undefined && drafts.get(name)?.source === rewritten;
    const isRaised = level === 'serializable' && levelOf(dag) !== level;
    const functions = published.functions.map((fn) => {
      const { source, language } =
        (isRewritten && fn.name === name ? fn : drafts.get(fn.name)) ?? fn;
      return { ...fn, source, language };
    });
    const { place, repairs, warnings } = repairsOf({ dag, functions, sharers, key, node });
    const callers = dag.nodes.filter((candidate) => candidate.function === place?.function);
    const caller = callers.find(({ id }) => id === node) ?? callers[0];
    const writer = dag.nodes.find(({ id }) => id === node) ?? caller;
    const isBlock =
      writer !== undefined && isBlockNode(writer) && !hasOwnCode(writer, { functions });
    return {
      ...published,
      block: isBlock ? writer.id : undefined,
      place,
      warnings,
      node: caller?.id,
      // A draft holds no function of a sub-DAG.
      repairs: repairs.map((repair) =>
        repair.kind === 'update' && !caller ? { ...repair, draft: undefined } : repair,
      ),
      applied: [
        ...(isRewritten ? ['update' as const] : []),
        ...(isRaised ? ['serializable' as const] : []),
      ],
      apply(repair) {
        // A repair by hand changes nothing yet, so it takes nothing back.
        if (repair.draft === undefined) return;
        // The old code must not keep writing the key while the draft is judged.
        const sent = trafficStoreOf(backend).getState();
        if (sent?.dag === dag.name) sent.stop();
        if (isRewritten && unpublishedOf(functionStoreOf(backend).getState(), name) === undefined)
          setDraft(backend, name, undefined);
        if (isRaised) setLevel(levelOf(dag));
        const { dag: changed, functions: [code] = [] } = repair.draft ?? {};
        if (changed !== undefined) setLevel(levelOf(changed));
        if (code !== undefined)
          editFunction(backend, code.name, {
            source: code.source,
            language: code.language ?? 'javascript',
          });
      },
    };
  }, [backend, dag, published, repairsOf, drafts, level, key, node]);
  return { offer, problem };
}
