/** What a node is known to give, without asking the server. */
import { type NodeId, parseJsonText } from '@stormglass/core';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { getDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { nodeIn } from '../../base/document/outputs.ts';
import { mockId, runFormStore } from '../../base/document/run-form-store.ts';
import { useNodeRun } from '../../base/document/use-node-run.ts';
import { type KnownSubject, namedFieldsOf } from './fields.ts';
import { usePastOutcomes } from './use-past-outcomes.ts';

/** The node's mock, or else its result in the shown run. `undefined` also if that is cut. */
export function useKnownResult(node: NodeId | undefined): { readonly result: unknown } | undefined {
  const dag = useOpenDocument(({ name }) => name);
  const mock = useStore(runFormStore, (forms) => forms.get(dag)?.mocks.get(mockId(node ?? '')));
  const shown = useNodeRun(node)?.result;
  return useMemo(() => {
    const parsed = parseJsonText(mock ?? shown ?? '');
    return parsed.ok ? { result: parsed.value } : undefined;
  }, [mock, shown]);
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
