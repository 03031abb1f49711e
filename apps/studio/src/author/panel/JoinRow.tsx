/** Asks whether a card runs after one of its lines, or only after all. It is amber until that is chosen. */
import { useRef } from 'react';
import { type Card, START } from '../../base/blocks/drawing.ts';
import { performGesture } from '../../base/document/document-store.ts';
import { namesText } from '../../base/text/phrases.ts';
import { joinOf } from '../drawing/join.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { useFaults } from '../drawing/use-faults.ts';
import { PanelNotice, Segments } from '../panel-parts/parts.tsx';
import { focusIn, useAskedRow } from '../panel-parts/use-asked-row.ts';

export function JoinRow({ card }: { readonly card: Card }) {
  const sketch = useSketch();
  const box = useRef<HTMLDivElement>(null);
  useAskedRow('join', () => focusIn(box));
  // In a DAG without forms nothing is amber, and it runs as with `or`.
  const isOpen = useFaults().some((fault) => fault.card === card.id && fault.kind === 'join');
  const join = joinOf(sketch, card);
  if (join === undefined) return null;
  const { chosen, sources } = join;
  const names = sources.map((id) => (id === START ? 'the start' : id));
  const choices = [
    { id: 'or', label: 'or: one is enough' },
    { id: 'and', label: 'and: it needs all' },
  ] as const;
  const value = isOpen ? undefined : (chosen ?? 'or');
  const actions = (
    <Segments
      label="Runs after"
      choices={choices.filter(({ id }) => join[id] !== undefined || id === value)}
      value={value}
      onChange={(word) => {
        const commands = join[word];
        if (commands !== undefined) performGesture(`Choose “${word}” at ${card.id}`, ...commands);
      }}
    />
  );
  return (
    <div ref={box} data-testid="join">
      <PanelNotice asks={isOpen} actions={actions}>
        <b>It comes after {namesText(names)}.</b> One of these lines can also arrive alone.
        {join.and === undefined &&
          ' It cannot need all of them, because of those that exclude each other.'}
      </PanelNotice>
    </div>
  );
}
