/** The reason, which opens from the headline: one step in three tabs, or two events compared. */
import { FlaskConical, GitCompareArrows, X } from 'lucide-react';
import { createContext, memo, type ReactNode, use } from 'react';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { Tabs } from '../../../base/ui/Tabs.tsx';
import type { Moves } from '../moves.ts';
import type { Scene } from '../scene.ts';
import { useStable } from '../use-stable.ts';
import type { SteppedRun } from '../use-stepped-run.ts';
import { KeysTable } from './Holders.tsx';
import { PairPanel } from './PairPanel.tsx';
import { RunTab } from './RunTab.tsx';
import { Why } from './Why.tsx';
import styles from './Panel.module.css';

export type PanelTab = 'why' | 'keys' | 'run';

interface ReasonProps {
  readonly run: SteppedRun;
  readonly scene: Scene;
  readonly moves: Moves;
  /** Shown below Why. */
  readonly findings: ReactNode;
  readonly keys: readonly string[];
  /** `undefined`: Why, without tabs. */
  readonly tab: PanelTab | undefined;
  readonly onTab: (tab: PanelTab) => void;
  readonly onLab: (() => void) | undefined;
  readonly onClose: () => void;
}

export function Reason({
  run,
  scene,
  moves,
  keys,
  findings,
  tab,
  onTab,
  onLab,
  onClose,
}: ReasonProps) {
  const why = (
    <>
      <Why scene={scene} moves={moves} />
      {findings}
    </>
  );
  const contents = {
    why,
    keys: <KeysTable scene={scene} keys={keys} onFollow={moves.follow} />,
    run: <RunTab run={run} timeline={scene.timeline} />,
  };
  const onCompare = useStable(moves.startComparing);
  return (
    <aside
      className={styles['reason']}
      aria-label="About this step"
      tabIndex={0}
      data-region
      data-testid="step-panel"
    >
      {scene.anchor === undefined && (
        <span className={styles['close']}>
          <IconButton label="Close" shortcut="Escape" onPress={onClose}>
            <X size={16} aria-hidden />
          </IconButton>
        </span>
      )}
      {scene.anchor !== undefined ? (
        <PairPanel scene={scene} moves={moves} level={run.trace.consistency} />
      ) : tab === undefined ? (
        why
      ) : (
        <Content value={contents[tab]}>
          <PanelTabs
            tab={tab}
            onTab={onTab}
            onLab={onLab}
            keyCount={keys.length}
            onCompare={onCompare}
          />
        </Content>
      )}
    </aside>
  );
}

/** Passes content around the memoised tabs, which force a layout whenever they render. */
const Content = createContext<ReactNode>(null);
const ShownContent = () => use(Content);

interface PanelTabsProps {
  readonly tab: PanelTab;
  readonly onTab: (tab: PanelTab) => void;
  readonly onLab: (() => void) | undefined;
  readonly keyCount: number;
  readonly onCompare: () => void;
}

const PanelTabs = memo(({ tab, onTab, onLab, keyCount, onCompare }: PanelTabsProps) => (
  <>
    <Tabs<PanelTab>
      label="About this step"
      selected={tab}
      onSelect={onTab}
      items={[
        { id: 'why', title: 'Why', content: <ShownContent /> },
        { id: 'keys', title: 'Keys', badge: keyCount, content: <ShownContent /> },
        { id: 'run', title: 'Run', content: <ShownContent /> },
      ]}
    />
    <div className={styles['end']}>
      {onLab && (
        <Button size="small" onPress={onLab}>
          <FlaskConical size={15} aria-hidden />
          Try it another way
        </Button>
      )}
      <Button size="small" onPress={onCompare}>
        <GitCompareArrows size={15} aria-hidden />
        Compare with another step
      </Button>
    </div>
  </>
));
