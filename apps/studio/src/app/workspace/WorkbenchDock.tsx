/** The canvas, and below it the workbench while that is open. Its share of the height is remembered. */
import { type ReactNode, useState } from 'react';
import { browserStorage } from '../../base/storage/safe-storage.ts';
import { Region } from '../../base/ui/Region.tsx';
import { useBox } from '../../base/ui/use-box.ts';
import { Grip } from './Grip.tsx';
import styles from './Workspace.module.css';

const STORAGE_KEY = 'stormglass.workbench-share';
/** In CSS pixels. */
const HEIGHT_MIN = 200;

const usualShare = (): number => (window.innerWidth < 600 ? 1 : 0.68);

function Dock({ room, children }: { readonly room: number; readonly children: ReactNode }) {
  const [share, setShare] = useState(
    () => Number(browserStorage.getItem(STORAGE_KEY)) || usualShare(),
  );
  function resize(height: number | undefined) {
    const next =
      height === undefined ? usualShare() : Math.min(1, Math.max(HEIGHT_MIN, height) / room);
    setShare(next);
    browserStorage.setItem(STORAGE_KEY, String(next));
  }
  return (
    <div className={styles['dock']} style={{ height: `max(${HEIGHT_MIN}px, ${100 * share}%)` }}>
      <Grip
        label="Height of the workbench"
        edge="top"
        size={Math.max(HEIGHT_MIN, share * room)}
        onResize={resize}
      />
      <Region>{children}</Region>
    </div>
  );
}

interface WorkbenchDockProps {
  readonly workbench: ReactNode;
  readonly children: ReactNode;
}

export function WorkbenchDock({ workbench, children }: WorkbenchDockProps) {
  const [{ height }, measure] = useBox();
  return (
    <div ref={measure} className={styles['rows']}>
      <div className={styles['above']}>{children}</div>
      {workbench !== undefined && <Dock room={height}>{workbench}</Dock>}
    </div>
  );
}
