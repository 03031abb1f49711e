/** The results that a node is known to give. */
import { type NodeId, parseJsonText } from '@stormglass/core';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { getDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { nodeIn } from '../../base/document/outputs.ts';
import { mockId, runFormStore } from '../../base/document/run-form-store.ts';
import { useNodeRun } from '../../base/document/use-node-run.ts';
import { type KnownSubject, namedFieldsOf } from './fields.ts';
import { triedKey, triedStoreOf } from './tried-store.ts';
import { usePastOutcomes } from './use-past-outcomes.ts';

/** The node's mock, or else its last result, in the shown run or alone. `undefined` also if that is cut. */
export function useKnownResult(node: NodeId | undefined): { readonly result: unknown } | undefined {
  const dag = useOpenDocument(({ name }) => name);
  const mock = useStore(runFormStore, (forms) => forms.get(dag)?.mocks.get(mockId(node ?? '')));
  const tried = useStore(triedStoreOf(useBackend()), (all) => all.get(triedKey(dag, node ?? '')));
  const isTriedLast = useRun(
    ({ invocation }) => tried !== undefined && invocation === tried.beside,
  );
  const shown = useNodeRun(node)?.result;
  const text = mock ?? (isTriedLast ? undefined : shown) ?? tried?.result;
  return useMemo(() => {
    const parsed = parseJsonText(text ?? '');
    return parsed.ok ? { result: parsed.value } : undefined;
  }, [text]);
}

/** All that is known, the most telling first: the mock or the shown run, recent runs, and mere names. */
export function useKnownSubjects(node: NodeId): readonly KnownSubject[] {
  const known = useKnownResult(node);
  const past = usePastOutcomes(node).value ?? [];
  const document = getDocument();
  return [
    ...(known === undefined ? [] : [known]),
    ...past.flatMap(({ subject }) => (typeof subject === 'string' ? [] : subject)),
    namedFieldsOf(nodeIn(document, node), document.edges),
  ];
}
