/**
 * The toolbar for a selection of several nodes.
 */
import { Panel } from '@xyflow/react';
import { CopyPlus, Frame, RotateCw, Scan, Trash2, Workflow } from 'lucide-react';
import { useStore } from 'zustand';
import { useBackend } from '../../../base/backend/backend.ts';
import { commands } from '../../../base/ui/commands.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { askForTries, groupSelected, removeSelected } from '../gestures.ts';
import { startFrame } from '../notes/note-gestures.ts';
import { useFit } from '../viewport.ts';
import { duplicateSelected } from './use-clipboard.ts';
import styles from './SelectionBar.module.css';

export function SelectionBar() {
  const backend = useBackend();
  const nodes = useStore(selectionStore, (selection) => selection.nodes);
  const edges = useStore(selectionStore, (selection) => selection.edges);
  const fit = useFit();
  if (nodes.size < 2) return null;
  return (
    <Panel
      position="bottom-center"
      className={styles['bar'] ?? ''}
      data-testid="selection-bar"
      data-selection-bar
      role="toolbar"
      aria-label="Selected nodes"
    >
      <span className={styles['count']}>{nodes.size} selected</span>
      <Button size="small" variant="plain" onPress={() => groupSelected(backend)}>
        <Workflow size={16} aria-hidden />
        Make a sub-DAG
      </Button>
      <Button size="small" variant="plain" onPress={() => startFrame(nodes)}>
        <Frame size={16} aria-hidden />
        Frame
      </Button>
      <Button size="small" variant="plain" onPress={() => askForTries(backend)}>
        <RotateCw size={16} aria-hidden />
        Tries
      </Button>
      <IconButton
        label="Duplicate"
        shortcut={commands.duplicate.keys[0]}
        onPress={() => duplicateSelected(backend)}
      >
        <CopyPlus size={16} aria-hidden />
      </IconButton>
      <IconButton
        label="Fit in view"
        shortcut={commands['fit-selection'].keys[0]}
        onPress={() => fit(nodes)}
      >
        <Scan size={16} aria-hidden />
      </IconButton>
      <IconButton
        label="Delete"
        shortcut={commands.remove.keys[0]}
        onPress={() => void removeSelected(backend, nodes, edges)}
      >
        <Trash2 size={16} aria-hidden />
      </IconButton>
    </Panel>
  );
}
