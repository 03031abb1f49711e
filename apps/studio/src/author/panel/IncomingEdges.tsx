/** When a node runs: its sentence, its marks, and for each line into it whether it needs that. */
import { type DagEdge, intentName, type NodeId } from '@stormglass/core';
import { performGesture, useDocument } from '../../base/document/document-store.ts';
import { type DagDocument, edgeKey } from '../../base/document/document.ts';
import { nodeIn, outputLabel, outputOfEdge } from '../../base/document/outputs.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { type Choice, Select } from '../../base/ui/Select.tsx';
import { openMark } from '../paths/mark-store.ts';
import { headlineOf, type Mark } from '../paths/mark.ts';
import { usePaths } from '../paths/use-paths.ts';
import { SentenceBox, withCode } from '../paths/Words.tsx';
import styles from './Forms.module.css';

const CHOICES: readonly Choice<'true' | 'undefined' | 'false'>[] = [
  {
    id: 'undefined',
    label: 'As drawn',
    description: 'Another dashed line, or another line to its port, may stand in.',
  },
  { id: 'true', label: 'Required', description: 'The node is skipped without this line.' },
  {
    id: 'false',
    label: 'Not required',
    description: 'Beside a required line, the node waits for this one but can do without it.',
  },
];

function labelOf(document: DagDocument, edge: DagEdge): string {
  const { from, parameter, when } = edge;
  const outcome = outputLabel(document, from, outputOfEdge(nodeIn(document, from), edge));
  const source = when === undefined ? from : `${from}, ${outcome}`;
  return parameter === undefined ? `Dashed, from ${source}` : `${parameter} from ${source}`;
}

function setRequired(edge: DagEdge, choice: string): void {
  performGesture(`Change the line from ${edge.from} to ${edge.to}`, {
    type: 'set-required',
    edge: edgeKey(edge),
    required: choice === 'undefined' ? undefined : choice === 'true',
  });
}

function markAgain({ kind, node, subject }: Mark): void {
  performGesture(`Mark ${node} again`, {
    type: 'set-intent',
    kind,
    node,
    subject,
    isIntended: false,
  });
}

export function IncomingEdges({ node }: { readonly node: NodeId }) {
  const document = useDocument();
  const { sentences, marks, intended } = usePaths();
  const sentence = sentences.get(node);
  const incoming = document.edges.filter(({ to }) => to === node);
  // A node needs its only line anyway.
  const hasChoice = incoming.length > 1 || incoming[0]?.required !== undefined;
  return (
    <section className={styles['section']} data-testid="incoming-edges">
      <h3 className={styles['heading']}>When it runs</h3>
      {sentence && <SentenceBox sentence={sentence} node={node} />}
      {sentence?.caveat !== undefined && <p className={styles['quiet']}>{sentence.caveat}</p>}
      {[...marks, ...intended]
        .filter((mark) => mark.node === node)
        .map((mark) => {
          const isOpen = marks.includes(mark);
          const action = (
            <Button size="small" onPress={() => (isOpen ? openMark(mark) : markAgain(mark))}>
              {isOpen ? 'Mend…' : 'Mark it again'}
            </Button>
          );
          return (
            <Notice key={intentName(mark)} tone={isOpen ? 'warning' : 'info'} actions={action}>
              {!isOpen && 'Intended: '}
              {withCode(headlineOf(mark))}
            </Notice>
          );
        })}
      {hasChoice &&
        incoming.map((edge) => (
          <Select
            key={edgeKey(edge)}
            label={labelOf(document, edge)}
            choices={CHOICES}
            value={`${edge.required}`}
            onChange={(choice) => setRequired(edge, choice)}
          />
        ))}
    </section>
  );
}
