/** The block at which the shown run has failed, if it has failed at one. */
import { useRun } from '../../base/backend/run-store.ts';
import { faultOf } from '../../base/blocks/block-fault.ts';
import { sentenceOf } from '../../base/blocks/sentence.ts';
import { runFailureOf } from '../../base/text/run-failure.ts';
import type { RunPage } from './use-run-page.ts';

export function useFailedBlock({ record, program: { dag, functions } }: RunPage) {
  const nodes = useRun((run) => run.nodes);
  const failure = runFailureOf(undefined, record, nodes);
  const node = dag?.nodes.find(({ id }) => id === failure?.node?.replace(/\[\d+\]$/u, ''));
  if (dag === undefined || node === undefined || failure?.thrown === undefined) return undefined;
  const run = nodes.get(node.id);
  const sentence = sentenceOf(node, { ...dag, functions }, run?.arguments);
  return (
    sentence && {
      run,
      sentence,
      hasBadInput: faultOf(sentence, failure.thrown)?.isOfInput === true,
    }
  );
}
