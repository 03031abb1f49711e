/**
 * Zoom, fit and tidy, at the lower right of the canvas.
 */
import { Panel, useReactFlow, useViewport } from '@xyflow/react';
import { Maximize, Minus, Plus, Scan, Workflow } from 'lucide-react';
import { memo } from 'react';
import { motionMs } from '../../base/design/motion.ts';
import { NativeMenu } from '../../base/ui/NativeMenu.tsx';
import { MenuCommand } from '../../base/ui/MenuCommand.tsx';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { Tooltip } from '../../base/ui/Tooltip.tsx';
import { keepFitted, useFit } from './viewport.ts';
import { useTidy } from './layout/tidy.ts';
import styles from './Canvas.module.css';

function zoomBy(zoom: (options: { readonly duration: number }) => Promise<boolean>): void {
  keepFitted(false);
  void zoom({ duration: motionMs(120) });
}

export const CanvasControls = memo(function CanvasControls() {
  const { zoomIn, zoomOut, zoomTo } = useReactFlow();
  const fit = useFit();
  const { zoom } = useViewport();
  const tidyAll = useTidy();
  return (
    <Panel position="bottom-right" className={styles['controls'] ?? ''}>
      <Tooltip text="Lay the cards out, now and after each edit" shortcut="l">
        <Button data-testid="tidy" onPress={() => void tidyAll()}>
          <Workflow size={16} aria-hidden />
          Tidy
        </Button>
      </Tooltip>
      <NativeMenu
        label="View"
        className={styles['zoom']}
        aria-label={`Zoom ${Math.round(zoom * 100)} %`}
        data-testid="zoom"
        buttonContent={`${Math.round(zoom * 100)} %`}
      >
        <MenuCommand Icon={Plus} title="Zoom in" onChoose={() => zoomBy(zoomIn)} />
        <MenuCommand Icon={Minus} title="Zoom out" onChoose={() => zoomBy(zoomOut)} />
        <MenuCommand
          Icon={Scan}
          title="Set to 100 %"
          onChoose={() => zoomBy((options) => zoomTo(1, options))}
        />
      </NativeMenu>
      <IconButton label="Fit everything in view" shortcut="1" onPress={() => fit()}>
        <Maximize size={16} aria-hidden />
      </IconButton>
    </Panel>
  );
});
