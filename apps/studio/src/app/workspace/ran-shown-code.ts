/** Decides whether a run had the drawing and the code that the editor shows now. */
import type { InvocationProgram } from '@stormglass/contract';
import { canonicalJson } from '@stormglass/core';
import { catchUp } from '../../author/saving/catch-up.ts';
import type { Backend } from '../../base/backend/backend.ts';
import { documentStore } from '../../base/document/document-store.ts';
import { type DagDocument, fromDagBody, toDagBody } from '../../base/document/document.ts';
import { functionStoreOf, loadSource, sameCode } from '../../base/document/function-store.ts';
import { changesWhatRuns } from '../../base/document/changes-what-runs.ts';

type RanFunction = InvocationProgram['functions'][number];

function graphText(document: DagDocument): string {
  const { nodes, edges = [], consistency, timeoutMs } = toDagBody(document);
  const parts = [nodes, edges].map((some) => some.map((part) => canonicalJson(part)).toSorted());
  return canonicalJson({ parts, consistency, timeoutMs });
}

function hasShownGraph({ dag, functions }: InvocationProgram): boolean {
  if (dag === undefined) return false;
  const { history, saved } = documentStore.getState();
  const { documents, gestures, done } = history;
  const alike = documents.slice(
    gestures.slice(0, done).findLastIndex(changesWhatRuns) + 1,
    done + 1,
  );
  const names = new Map(functions.map(({ name, current }) => [name, current?.name]));
  const nodes = dag.nodes.map((node) =>
    node.function === undefined
      ? node
      : { ...node, function: names.get(node.function) ?? node.function },
  );
  // The server may have lowered the limits of what was published.
  const ran =
    dag.version > 0 && dag.version === saved?.version
      ? saved.document
      : fromDagBody({ ...dag, nodes });
  return alike.map(graphText).includes(graphText(ran));
}

async function hasShownCode(backend: Backend, ran: RanFunction): Promise<boolean> {
  const name = ran.current?.name ?? ran.name;
  const { drafts, details, functions } = functionStoreOf(backend).getState();
  const [draft, listed] = [drafts.get(name), functions?.get(name)];
  if (draft !== undefined) return sameCode(draft, ran);
  if (listed === undefined) return functions === undefined;
  if (listed.version === ran.version) return true;
  const loaded = details.get(name);
  const shown =
    loaded !== undefined && loaded.etag === listed.etag
      ? { ok: true as const, value: loaded }
      : await loadSource(backend, name);
  const settingsOf = ({ files, env, packages }: Partial<RanFunction>) =>
    canonicalJson([files, env, packages]);
  return shown.ok && sameCode(shown.value, ran) && settingsOf(shown.value) === settingsOf(ran);
}

/** Lets the editor learn of versions that somebody else has published, if the run already had them. */
export async function catchUpWithRun(
  backend: Backend,
  { dag, functions }: InvocationProgram,
): Promise<void> {
  const listed = functionStoreOf(backend).getState().functions;
  const isAhead =
    (dag?.version ?? 0) > (documentStore.getState().saved?.version ?? Infinity) ||
    functions.some(({ name, version }) => version > (listed?.get(name)?.version ?? Infinity));
  if (isAhead) await catchUp(backend);
}

export async function ranShownCode(backend: Backend, program: InvocationProgram): Promise<boolean> {
  const verdicts = await Promise.all(program.functions.map((ran) => hasShownCode(backend, ran)));
  return hasShownGraph(program) && !verdicts.includes(false);
}
