/**
 * Zoom, fit and tidy, at the lower left of the canvas, and beside them the conflict of the shown run.
 */
import { Panel, useReactFlow, useViewport } from '@xyflow/react';
import { Maximize, Minus, Plus, Workflow } from 'lucide-react';
import { motionMs } from '../../base/design/motion.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import { deferredModule } from '../../base/ui/deferred-module.ts';
import { keepFitted, useFit } from './viewport.ts';
import { useTidy } from './layout/tidy.ts';
import styles from './Canvas.module.css';

const useCaption = deferredModule(() => import('../../base/run/marks/ConflictCaption.tsx'));

function zoomBy(zoom: (options: { readonly duration: number }) => Promise<boolean>): void {
  keepFitted(false);
  void zoom({ duration: motionMs(120) });
}

export function CanvasControls({ isReadOnly = false }: { readonly isReadOnly?: boolean }) {
  const { zoomIn, zoomOut, zoomTo } = useReactFlow();
  const fit = useFit();
  const { zoom } = useViewport();
  const tidyAll = useTidy();
  const caption = useCaption();
  return (
    <>
      <Panel position="bottom-left" className={styles['controls'] ?? ''}>
        <IconButton label="Zoom out" onPress={() => zoomBy(zoomOut)}>
          <Minus size={16} aria-hidden />
        </IconButton>
        <button
          type="button"
          className={styles['zoom']}
          aria-label={`Zoom ${Math.round(zoom * 100)} percent. Set to 100 percent`}
          onClick={() => zoomBy((options) => zoomTo(1, options))}
        >
          {Math.round(zoom * 100)} %
        </button>
        <IconButton label="Zoom in" onPress={() => zoomBy(zoomIn)}>
          <Plus size={16} aria-hidden />
        </IconButton>
        <span className={styles['divider']} />
        <IconButton
          label="Fit everything in view"
          shortcut={isReadOnly ? undefined : '1'}
          onPress={() => fit()}
        >
          <Maximize size={16} aria-hidden />
        </IconButton>
        {!isReadOnly && (
          <IconButton
            label="Tidy up"
            shortcut="l"
            data-testid="tidy"
            onPress={() => void tidyAll()}
          >
            <Workflow size={16} aria-hidden />
          </IconButton>
        )}
      </Panel>
      {caption && <caption.ConflictCaption />}
    </>
  );
}
