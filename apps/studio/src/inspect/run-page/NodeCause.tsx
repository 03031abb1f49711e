/** Says which answer or condition has let the selected node of a past run begin. */
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useSelectedNode } from '../../base/document/selection-store.ts';
import { outputKindOf, shortExpression } from '../../base/text/conditions.ts';
import { takesEdge } from '../../base/text/flow-texts.ts';
import { namesText } from '../../base/text/phrases.ts';
import { Drawn } from '../../base/blocks/drawn-names.ts';
import { endedWaitText } from './run-story.ts';
import type { RunPage } from './use-run-page.ts';

export function NodeCause({ page }: { readonly page: RunPage }) {
  const node = useSelectedNode() ?? '';
  const now = nowOf(useBackend());
  const nodes = useRun((run) => run.nodes);
  const taken = (page.program.dag?.edges ?? []).filter(
    ({ from, to }, index) =>
      to === node &&
      nodes
        .get(from)
        ?.triggers.some((trigger) => trigger.to === to && takesEdge(trigger, index)) === true,
  );
  const causes = taken.flatMap((edge) => {
    const { from, when = '' } = edge;
    const wait = page.waits?.ended.findLast((one) => one.node === from);
    const texts = {
      always: [],
      when: `${from} gave ${shortExpression(when)}`,
      else: `no condition of ${from} held`,
      timeout: `${from} timed out`,
      error: `${from} failed`,
    };
    return wait === undefined ? texts[outputKindOf(edge)] : endedWaitText(wait, now);
  });
  if (taken.length === 0 || nodes.get(node)?.status === 'skipped') return null;
  return (
    <>
      <b>It ran {causes.length > 0 ? 'because' : 'after'}</b>{' '}
      <Drawn>
        {namesText([...new Set(causes.length > 0 ? causes : taken.map(({ from }) => from))])}
      </Drawn>
      .
    </>
  );
}
