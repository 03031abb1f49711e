/** The panel that opens from the headline, and the reason for a step that it shows. */
import { setupSentences, type Verdict } from '@stormglass/contract/lab';
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { BackendContext } from '../../../base/backend/backend.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import type { Moves } from '../../../inspect/step/moves.ts';
import { Holders } from '../../../inspect/step/panel/Holders.tsx';
import { PairPanel } from '../../../inspect/step/panel/PairPanel.tsx';
import { Section } from '../../../inspect/step/panel/Section.tsx';
import { Why } from '../../../inspect/step/panel/Why.tsx';
import { openInterleaving } from '../lab-store.ts';
import { Witnesses } from '../search/Witnesses.tsx';
import { RunOutcomes } from './Outcomes.tsx';
import type { PlayScene } from '../play/play-scene.ts';
import type { Played } from '../play/use-played.ts';
import panelStyles from '../../../inspect/step/panel/Panel.module.css';
import styles from '../play/Play.module.css';

interface PanelProps {
  readonly label: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Panel({ label, onClose, children }: PanelProps) {
  return (
    <aside
      className={`${panelStyles['reason']} ${styles['panel']}`}
      aria-label={label}
      tabIndex={0}
      data-region
      data-testid="step-panel"
    >
      <span className={panelStyles['close']}>
        <IconButton label="Close" shortcut="Escape" onPress={onClose}>
          <X size={16} aria-hidden />
        </IconButton>
      </span>
      {children}
    </aside>
  );
}

interface ReasonProps {
  readonly played: Played;
  readonly shown: PlayScene;
  readonly moves: Moves;
  readonly verdict: Verdict | undefined;
}

export function Reason({ played, shown: { scene, leadScene }, moves, verdict }: ReasonProps) {
  const { level, setup } = played.experiment;
  const hasWhy = leadScene !== undefined && leadScene.head.record.kind !== 'invocation.finished';
  return (
    // Simulated runs and keys are on no server, so nothing here may link to one.
    <BackendContext value={undefined}>
      {scene.anchor === undefined ? (
        <>
          {hasWhy && <Why scene={leadScene} moves={moves} />}
          <RunOutcomes played={played} />
          {verdict && <Witnesses verdict={verdict} experiment={played.experiment} />}
          {!hasWhy && scene.followed !== undefined && (
            <Section
              title={
                <>
                  Who has <code>{scene.followed}</code> at this step
                </>
              }
            >
              <Holders scene={scene} name={scene.followed} />
            </Section>
          )}
          {setup && (
            <Section title="This order starts from">
              <div className={styles['stack']}>
                <p>{setupSentences(setup).join(' ')}</p>
                <Button size="small" onPress={() => openInterleaving([], {}, { setup: undefined })}>
                  Start without that
                </Button>
              </div>
            </Section>
          )}
        </>
      ) : (
        <PairPanel scene={scene} moves={moves} level={level} />
      )}
    </BackendContext>
  );
}
