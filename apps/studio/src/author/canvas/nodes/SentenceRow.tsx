/** The sentence that says when a node runs, and the end of the dashed lines. */
import { Handle, Position } from '@xyflow/react';
import type { CSSProperties } from 'react';
import { edgeKey } from '../../../base/document/document.ts';
import { portMiddle, sentenceRow } from '../../../base/graph/node-geometry.ts';
import { SentenceWords } from '../../paths/Words.tsx';
import { AFTER_PORT, type FlowNode } from '../flow-model.ts';
import { grabEdgeEnd } from '../interactions/dragged-link.ts';
import { PickNumber, useIsAimedAt, useLinkFit } from './PortRow.tsx';
import styles from './FunctionNode.module.css';

/** From afar, a line of the sentence is higher than a row. */
const LINES_PER_ROW = 0.75;

interface SentenceRowProps extends Pick<FlowNode, 'data'> {
  readonly isSelected: boolean;
}

export function SentenceRow({ data, isSelected }: SentenceRowProps) {
  const { node, sentence, after, top, rows, sentenceLines } = data;
  const target = { node: node.id, parameter: undefined };
  const [fit, isAimedAt] = [useLinkFit(target), useIsAimedAt(target)];
  const last = after.at(-1);
  const clamp: CSSProperties & Record<`--${string}`, number> = {
    WebkitLineClamp: sentenceLines,
    '--lines-from-afar': Math.floor(rows * LINES_PER_ROW),
  };
  return (
    <div
      className={styles['sentence']}
      style={{ height: portMiddle(top) - portMiddle(0) }}
      data-conditional={sentence?.isConditional}
      data-aimed={isAimedAt || undefined}
    >
      <Handle
        type="target"
        id={AFTER_PORT}
        position={Position.Left}
        className={`${styles['handle'] ?? ''} ${styles['arrow'] ?? ''}`}
        style={{ top: portMiddle(sentenceRow(top)) }}
        onMouseDownCapture={(event) => grabEdgeEnd(event, last && edgeKey(last))}
        data-port={AFTER_PORT}
        data-bound={last !== undefined}
        data-fit={fit}
        data-testid={`after-${node.id}`}
      />
      {fit === 'fits' && <PickNumber {...target} />}
      {sentence && (
        <p
          style={clamp}
          title={`${sentence.text}. ${sentence.caveat ?? ''}`.trim()}
          data-testid={`when-${node.id}`}
        >
          <SentenceWords sentence={sentence} node={node.id} isInTabOrder={isSelected} />
        </p>
      )}
    </div>
  );
}
