/**
 * The editor's palette entries: nodes, functions to add, its triggers, levels.
 */
import type { DagName } from '@stormglass/core';
import { useLocation } from 'wouter';
import { dagAddress, triggersAddress } from '../base/address/addresses.ts';
import { type Backend, useBackend } from '../base/backend/backend.ts';
import { getSketch } from '../author/drawing/use-drawing.ts';
import { pickEntry } from '../author/library/library-store.ts';
import { showNote } from '../author/canvas/interaction-store.ts';
import { useReveal } from '../author/canvas/viewport.ts';
import { setLevel } from '../base/document/document-store.ts';
import { selectNode } from '../base/document/selection-store.ts';
import { levels } from '../base/text/levels.ts';
import type { ScreenEntries } from '../base/page/palette/palette-entries.ts';
import { discardDraft } from './load-saving.ts';
import { partsText } from '../base/blocks/parts.ts';
import type { Card } from '../base/blocks/drawing.ts';
import type { Sketch } from '../author/drawing/sketch.ts';
import { wordsOf } from '../author/canvas/measure/card-words.ts';
import { useListedFunctions } from '../author/library/use-listed-functions.ts';

export async function download(backend: Backend, dag: DagName): Promise<void> {
  const { downloadDag } = await import('../author/bundles/download-bundle.ts');
  showNote((await downloadDag(backend, dag)) ?? `Downloaded ${dag} as it is published.`);
}

export function useDuplicate(): () => void {
  const backend = useBackend();
  const [, navigate] = useLocation();
  async function duplicate() {
    const copy = await (await import('../base/document/new-dag.ts')).duplicateDag(backend);
    navigate(dagAddress(copy), {
      state: 'This copy is a draft. It calls the same functions as the original.',
    });
  }
  return () => void duplicate();
}

function nameOf(sketch: Sketch, card: Card): string {
  const { said } = wordsOf(sketch, card);
  return said === undefined ? card.id : `${card.id}: ${partsText(said.parts)}`;
}

export function useEditorEntries(dag: DagName): ScreenEntries {
  const backend = useBackend();
  const reveal = useReveal();
  const [, navigate] = useLocation();
  const duplicate = useDuplicate();
  const functions = useListedFunctions() ?? [];
  const entriesOf = (sketch: Sketch): ReturnType<ScreenEntries> => [
    { kind: 'command', title: 'Duplicate the DAG', run: duplicate },
    { kind: 'command', title: 'Download as a bundle', run: () => void download(backend, dag) },
    { kind: 'command', title: 'Discard the draft', run: () => void discardDraft(backend) },
    ...[...sketch.drawing.cardById.values()].map((node) => ({
      kind: 'node' as const,
      title: `Go to ${nameOf(sketch, node)}`,
      run: () => {
        selectNode(node.id);
        reveal(node.id);
      },
    })),
    ...functions.map(({ name }) => ({
      kind: 'function' as const,
      title: `Add ${name}`,
      run: () => pickEntry({ function: name }),
    })),
    {
      kind: 'place' as const,
      title: `Triggers of ${dag}`,
      run: () => navigate(triggersAddress({ kind: 'dag', name: dag })),
    },
    ...levels.map(({ level, words }) => ({
      kind: 'level' as const,
      title: words,
      run: () => setLevel(level),
    })),
  ];
  return () => entriesOf(getSketch(backend));
}
