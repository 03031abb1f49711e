/** The panel: one step in three tabs, or two events compared. */
import { GitCompareArrows } from 'lucide-react';
import { Button } from '../../design/primitives/Button.tsx';
import { Tabs } from '../../design/primitives/Tabs.tsx';
import type { Moves } from '../moves.ts';
import type { Scene } from '../scene.ts';
import type { SteppedRun } from '../use-stepped-run.ts';
import { KeysTable } from './Holders.tsx';
import { PairPanel } from './PairPanel.tsx';
import { RunTab } from './RunTab.tsx';
import { Why } from './Why.tsx';
import styles from './Panel.module.css';

export type PanelTab = 'why' | 'keys' | 'run';

interface PanelProps {
  readonly run: SteppedRun;
  readonly scene: Scene;
  readonly moves: Moves;
  readonly keys: readonly string[];
  /** `undefined`: Why, without tabs. */
  readonly tab: PanelTab | undefined;
  readonly onTab: (tab: PanelTab) => void;
}

export function Panel({ run, scene, moves, keys, tab, onTab }: PanelProps) {
  const why = <Why scene={scene} moves={moves} />;
  return (
    <aside
      className={styles['panel']}
      aria-label="About this step"
      tabIndex={0}
      data-region
      data-testid="step-panel"
    >
      {scene.anchor !== undefined ? (
        <PairPanel scene={scene} moves={moves} level={run.trace.consistency} />
      ) : tab === undefined ? (
        why
      ) : (
        <>
          <Tabs<PanelTab>
            label="About this step"
            selected={tab}
            onSelect={onTab}
            items={[
              { id: 'why', title: 'Why', content: why },
              {
                id: 'keys',
                title: 'Keys',
                badge: keys.length,
                content: <KeysTable scene={scene} keys={keys} onFollow={moves.follow} />,
              },
              { id: 'run', title: 'Run', content: <RunTab run={run} timeline={scene.timeline} /> },
            ]}
          />
          <div className={styles['end']}>
            <Button onPress={moves.startComparing}>
              <GitCompareArrows size={15} aria-hidden />
              Compare with another step
            </Button>
          </div>
        </>
      )}
    </aside>
  );
}
