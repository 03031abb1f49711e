/** The panel of Play: outcomes, the tray, and the reason for the last step. */
import { type Experiment, setupSentences } from '@stormglass/contract/lab';
import { PAUSE } from '@stormglass/core';
import { Search } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import { BackendContext } from '../../../base/backend/backend.ts';
import type { Moves } from '../../../inspect/step/moves.ts';
import { Holders } from '../../../inspect/step/panel/Holders.tsx';
import { PairPanel } from '../../../inspect/step/panel/PairPanel.tsx';
import { Section } from '../../../inspect/step/panel/Section.tsx';
import { Why } from '../../../inspect/step/panel/Why.tsx';
import { Button } from '../../../base/ui/Button.tsx';
import { changeView, openWay } from '../lab-store.ts';
import { AnswerForm } from './AnswerForm.tsx';
import { RuleVerdict, RunOutcomes } from './Outcomes.tsx';
import { linesOf } from './play-actions.ts';
import type { PlayScene } from './play-scene.ts';
import { ResponseForm } from './ResponseForm.tsx';
import { ResumeForm } from './ResumeForm.tsx';
import type { Played } from './use-played.ts';
import panelStyles from '../../../inspect/step/panel/Panel.module.css';
import styles from './Play.module.css';

const Footer = memo(() => (
  <div className={styles['footer']}>
    <Button onPress={() => changeView({ mode: 'search' })}>
      <Search size={15} aria-hidden />
      Break a rule
    </Button>
    <Button onPress={() => changeView({ mode: 'compare' })}>Compare levels</Button>
  </div>
));

interface PlayPanelProps {
  readonly played: Played;
  readonly shown: PlayScene;
  readonly moves: Moves;
  /** The tray. */
  readonly children: ReactNode;
}

export function PlayPanel({ played, shown, moves, children }: PlayPanelProps) {
  const { experiment, play } = played;
  const [request] = play.unanswered;
  const [open] = play.runs
    .toSorted((a, b) => Number(b.name === shown.run) - Number(a.name === shown.run))
    .flatMap(({ name: run, waits = [] }) => waits.map((wait) => ({ run, wait })))
    .filter(({ wait }) => !wait.node.endsWith(PAUSE));
  // While replicas have yet to converge, the tray matters more than the results.
  const hasGossip = [...play.choices, ...play.held].some(({ move }) => move.kind === 'gossip');
  const hasEnded = !hasGossip && play.runs.every(({ status }) => status !== 'running');
  return (
    <aside
      className={panelStyles['panel']}
      aria-label="Choices and reasons"
      tabIndex={-1}
      data-region
      data-testid="step-panel"
    >
      {/* Simulated runs and keys are on no server, so nothing here may link to one. */}
      <BackendContext value={undefined}>
        {shown.scene.anchor === undefined ? (
          <>
            <div className={styles['sections']}>
              {[...new Set(play.stuck.map((call) => call.function))].map((name) => (
                <AnswerForm key={name} name={name} answers={experiment.answers} />
              ))}
              {request !== undefined && (
                <ResponseForm
                  key={`${request.method} ${request.url}`}
                  request={request}
                  responses={experiment.responses}
                />
              )}
              {open !== undefined && (
                <ResumeForm
                  key={`${open.run}.${open.wait.node}`}
                  {...open}
                  lines={linesOf(play)}
                  resumes={experiment.resumes}
                />
              )}
              {played.way.isOver && <RuleVerdict played={played} />}
              {hasEnded && <RunOutcomes played={played} />}
              {children}
              <Start setup={experiment.setup} />
              <Reason shown={shown} moves={moves} />
              {!hasEnded && <RunOutcomes played={played} />}
            </div>
            <Footer />
          </>
        ) : (
          <PairPanel scene={shown.scene} moves={moves} level={experiment.level} />
        )}
      </BackendContext>
    </aside>
  );
}

/** The setup from which a way that a search found starts. */
function Start({ setup }: Pick<Experiment, 'setup'>) {
  if (setup === undefined) return null;
  return (
    <Section title="This way starts from">
      <div className={styles['stack']}>
        <p>{setupSentences(setup).join(' ')}</p>
        <Button size="small" onPress={() => openWay([], {}, { setup: undefined })}>
          Start without that
        </Button>
      </div>
    </Section>
  );
}

function Reason({ shown: { scene, leadScene }, moves }: Pick<PlayPanelProps, 'shown' | 'moves'>) {
  if (leadScene !== undefined && leadScene.head.record.kind !== 'invocation.finished')
    return <Why scene={leadScene} moves={moves} />;
  if (scene.followed === undefined) return null;
  return (
    <Section
      title={
        <>
          Who has <code>{scene.followed}</code> at this step
        </>
      }
    >
      <Holders scene={scene} name={scene.followed} />
    </Section>
  );
}
