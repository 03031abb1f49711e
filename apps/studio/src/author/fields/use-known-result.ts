/** The results that a node is known to give. */
import { type NodeId, parseJsonText } from '@stormglass/core';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { useBackend } from '../../base/backend/backend.ts';
import { type RunState, useRun } from '../../base/backend/run-store.ts';
import { getDocument, useOpenDocument } from '../../base/document/document-store.ts';
import { nodeIn } from '../../base/document/outputs.ts';
import { mockId, runFormStore } from '../../base/document/run-form-store.ts';
import { runOfNode } from '../../base/document/use-node-run.ts';
import { exampleOf } from './example-request.ts';
import { type KnownSubject, namedFieldsOf } from './fields.ts';
import { triedKey, triedStoreOf } from './tried-store.ts';
import { usePastOutcomes } from './use-past-outcomes.ts';

interface KnownResult {
  readonly result: unknown;
}

function parsedResult(text: string | undefined): KnownResult | undefined {
  const parsed = parseJsonText(text ?? '');
  return parsed.ok ? { result: parsed.value } : undefined;
}

/** Returns a function that gives a node's mock, its example, or else its last result, as JSON text. */
function useResultText(): (run: RunState, node: NodeId) => string | undefined {
  const dag = useOpenDocument(({ name }) => name);
  const form = useStore(runFormStore, (forms) => forms.get(dag));
  const allTried = useStore(triedStoreOf(useBackend()));
  return (run, node) => {
    const tried = allTried.get(triedKey(dag, node));
    const isTriedLast = tried !== undefined && run.invocation === tried.beside;
    return (
      form?.mocks.get(mockId(node)) ??
      exampleOf(nodeIn(getDocument(), node), form?.texts) ??
      (isTriedLast ? undefined : runOfNode(run, node)?.result) ??
      tried?.result
    );
  };
}

/**
 * The node's mock, or else its last result, in the shown run or alone. It is also `undefined` if that is cut.
 */
function useKnownResult(node: NodeId | undefined): KnownResult | undefined {
  const textOf = useResultText();
  const text = useRun((run) => (node === undefined ? undefined : textOf(run, node)));
  return useMemo(() => parsedResult(text), [text]);
}

/** The same as JSON text for several nodes, of which one that has returned nothing has `null`. */
export function useResultTexts(nodes: readonly NodeId[]): readonly (string | undefined)[] {
  const textOf = useResultText();
  return useRun(
    useShallow((run: RunState) =>
      nodes.map(
        (node) =>
          textOf(run, node) ?? (runOfNode(run, node)?.status === 'succeeded' ? 'null' : undefined),
      ),
    ),
  );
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
