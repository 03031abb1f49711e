/** The block at which the shown run has failed, if it has failed at one. */
import { useRun } from '../../base/backend/run-store.ts';
import { faultOf } from '../../base/blocks/block-fault.ts';
import { sentenceOf, sentenceOfCard } from '../../base/blocks/sentence.ts';
import { runFailureOf } from '../../base/text/run-failure.ts';
import { boxesOf } from '../../base/blocks/drawn-names.ts';
import { failedBlockOf } from '../../base/blocks/kinds/each/failed-block.ts';
import type { RunPage } from './use-run-page.ts';

export function useFailedBlock({ record, program: { dag, functions } }: RunPage) {
  const nodes = useRun((run) => run.nodes);
  const failure = runFailureOf(undefined, record, nodes);
  const node = dag?.nodes.find(({ id }) => id === failure?.node?.replace(/\[\d+\]$/u, ''));
  if (dag === undefined || node === undefined || failure?.thrown === undefined) return undefined;
  const run = nodes.get(node.id);
  const at = failedBlockOf(failure.thrown.name)?.node;
  const inner = boxesOf(dag)
    .find((box) => box.node === node)
    ?.row.find(({ id }) => id === at);
  const program = { ...dag, functions };
  const sentence = inner
    ? sentenceOfCard(inner, program)
    : sentenceOf(node, program, run?.arguments);
  return (
    sentence && {
      run,
      sentence,
      hasBadInput: faultOf(sentence, failure.thrown)?.isOfInput === true,
    }
  );
}
