/** The answers with which a try can continue past the wait that it has reached. */
import { answerFieldOf, answerValuesOf, type DagNode, parseJsonText } from '@stormglass/core';
import { useLocation } from 'wouter';
import { showNote } from '../../author/canvas/interaction-store.ts';
import { editAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import type { RunState } from '../../base/backend/run-store.ts';
import { documentStore } from '../../base/document/document-store.ts';
import { rememberOwnRun } from '../../base/run/form/own-run.ts';
import { requestOfTry, startTry } from '../../base/run/held/start-try.ts';
import { Button } from '../../base/ui/Button.tsx';

const ANSWERS_MAX = 3;

export function TriedWait({ run, node }: { readonly run: RunState; readonly node: DagNode }) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const request = requestOfTry(run.invocation ?? '');
  const answer = node.wait?.answer;
  const question = parseJsonText(run.nodes.get(node.id)?.arguments?.['question'] ?? 'null');
  if (request === undefined || answer === undefined || !question.ok) return null;
  const proceed = async (value: unknown) => {
    const result = { [answerFieldOf(answer)]: value, question: question.value };
    const mockResults = { ...request.mockResults, [node.id]: result };
    const { name } = documentStore.getState();
    const response = await startTry(backend, name, { ...request, mockResults });
    if (!response.ok) return showNote(response.problem.detail);
    rememberOwnRun(response.value.invocation);
    return navigate(editAddress(name, response.value.invocation));
  };
  return answerValuesOf(answer)
    .slice(0, ANSWERS_MAX)
    .map((value) => (
      <Button key={String(value)} size="small" onPress={() => proceed(value)}>
        Try with {typeof value === 'string' ? value : value === true ? 'Yes' : 'No'}
      </Button>
    ));
}
