/** When a card runs: its sentence, its marks, and for each line into it whether it needs that. */
import { type DagEdge, intentName } from '@stormglass/core';
import { performGesture, useDocument } from '../../base/document/document-store.ts';
import { type DagDocument, edgeKey } from '../../base/document/document.ts';
import { nodeIn, outputLabel, outputOfEdge } from '../../base/document/outputs.ts';
import { Button } from '../../base/ui/Button.tsx';
import { type Choice, Select } from '../../base/ui/Select.tsx';
import { openMark } from '../paths/mark-store.ts';
import { headlineOf, type Mark } from '../paths/mark.ts';
import { usePaths } from '../paths/use-paths.ts';
import { SentenceBox, withCode } from '../paths/Words.tsx';
import type { Card } from '../../base/blocks/drawing.ts';
import { useDrawing } from '../drawing/use-drawing.ts';
import { Hint, PanelNotice, Section } from '../panel-parts/parts.tsx';

const CHOICES: readonly Choice<'true' | 'undefined' | 'false'>[] = [
  {
    id: 'undefined',
    label: 'As drawn',
    description: 'Another line to the node, or to the same port, can take its place.',
  },
  { id: 'true', label: 'Required', description: 'The node is skipped without this line.' },
  {
    id: 'false',
    label: 'Not required',
    description:
      'If another line is required, the node waits for this line but can run without it.',
  },
];

function labelOf(document: DagDocument, edge: DagEdge): string {
  const { from, parameter, when } = edge;
  const outcome = outputLabel(document, from, outputOfEdge(nodeIn(document, from), edge));
  const source = when === undefined ? from : `${from}, ${outcome}`;
  return parameter === undefined ? `The line from ${source}` : `${parameter} from ${source}`;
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

export function IncomingEdges({ card }: { readonly card: Card }) {
  const node = card.entry;
  const document = useDocument();
  const { sentences, marks, intended } = usePaths();
  const sentence = sentences.get(node);
  const incoming = useDrawing().lines.flatMap(({ to, edges }) => (to === card.id ? edges : []));
  // A node needs its only line anyway.
  const hasChoice = incoming.length > 1 || incoming[0]?.required !== undefined;
  return (
    <Section title="When it runs" row="when">
      {sentence && <SentenceBox sentence={sentence} node={node} />}
      {sentence?.caveat !== undefined && <Hint>{sentence.caveat}</Hint>}
      {[...marks, ...intended]
        .filter((mark) => card.nodes.includes(mark.node))
        .map((mark) => {
          const isOpen = marks.includes(mark);
          const action = (
            <Button size="small" onPress={() => (isOpen ? openMark(mark) : markAgain(mark))}>
              {isOpen ? 'Fix…' : 'Mark it again'}
            </Button>
          );
          return (
            <PanelNotice key={intentName(mark)} asks={isOpen} actions={action}>
              {!isOpen && 'Intended: '}
              {withCode(headlineOf(mark))}
            </PanelNotice>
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
    </Section>
  );
}
