/** The way that the shown run has taken, or else the way of the example. */
import { useRun } from '../../../base/backend/run-store.ts';
import { type Line, START } from '../../../base/blocks/drawing.ts';
import { edgeKey } from '../../../base/document/document.ts';
import { outputId } from '../../../base/document/outputs.ts';
import { runOfNode, useHasEdgesOfRun } from '../../../base/document/use-node-run.ts';
import { useEarlierOfShown } from '../../../base/run/marks/use-shown-node.ts';
import { takesEdge } from '../../../base/text/flow-texts.ts';
import { useFromSketch } from '../../drawing/use-drawing.ts';
import { useCardPreview } from '../../example/example-store.ts';

/** `trigger` is what the run has sent along the line. */
export function useIsTaken(line: Pick<Line, 'from' | 'output' | 'edges'> | undefined) {
  const [edge] = line?.edges ?? [];
  const { from = '', to = '' } = edge ?? {};
  const earlier = useEarlierOfShown();
  const trigger =
    useRun((run) =>
      runOfNode(run, to)?.triggeredBy.find((one) => one.from === runOfNode(run, from)?.node),
    ) ?? earlier.get(from)?.triggers.find((candidate) => candidate.to === to);
  const hasRun = useRun(({ nodes }) => nodes.size > 0);
  const [hasEdges, source] = [useHasEdgesOfRun(), useCardPreview(line?.from ?? '')];
  const positions = useFromSketch(({ document }) =>
    (trigger === undefined ? [] : (line?.edges ?? [])).map((own) =>
      document.edges.findIndex((one) => one.to === own.to && edgeKey(one) === edgeKey(own)),
    ),
  );
  if (line === undefined) return { isTaken: false };
  if (line.from === START) return { isTaken: true, trigger };
  if (!hasRun)
    return {
      isTaken:
        source !== undefined && source.way !== 'skipped' && source.taken.has(outputId(line.output)),
    };
  // A run names edges by their positions, which an edit shifts.
  const isTaken =
    trigger !== undefined &&
    (hasEdges
      ? positions.some((position) => takesEdge(trigger, position))
      : trigger.taken !== false);
  return { isTaken, trigger };
}
