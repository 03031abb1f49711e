/**
 * The editor's palette entries: nodes, functions to add, levels.
 */
import type { DagName } from '@stormglass/core';
import { addFunctionNode } from '../../canvas/gestures.ts';
import { usePlaceInView, useReveal } from '../../canvas/use-place-in-view.ts';
import { getDocument } from '../../document/document-store.ts';
import { selectNode } from '../../document/selection-store.ts';
import { functionStore } from '../../library/function-store.ts';
import { levels } from '../../run/levels.ts';
import { changeForm } from '../../run/run-form-store.ts';
import type { ScreenEntries } from './palette-entries.ts';

export function useEditorEntries(dag: DagName): ScreenEntries {
  const reveal = useReveal();
  const { next } = usePlaceInView();
  return () => [
    ...getDocument().nodes.map(({ id }) => ({
      kind: 'node' as const,
      title: `Go to ${id}`,
      run: () => {
        selectNode(id);
        reveal(id);
      },
    })),
    ...[...(functionStore.getState().functions?.keys() ?? [])].map((name) => ({
      kind: 'function' as const,
      title: `Add ${name}`,
      run: () => {
        const id = addFunctionNode(name, next());
        requestAnimationFrame(() => reveal(id));
      },
    })),
    ...levels.map(({ level, words }) => ({
      kind: 'level' as const,
      title: words,
      run: () => changeForm(dag, { level }),
    })),
  ];
}
