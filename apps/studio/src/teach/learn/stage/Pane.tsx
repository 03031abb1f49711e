/** A story at one level: its outcome so far, and its versions, or its nodes with the caches or the cut. */
import type { Claim, PlayedStory } from '@stormglass/lessons';
import type { ReactNode } from 'react';
import { StateMark } from '../../../base/run/marks/StateMark.tsx';
import { levelWords } from '../../../base/text/levels.ts';
import { Copies } from './Copies.tsx';
import { cutOf } from './cut.ts';
import { CutPicture } from './CutPicture.tsx';
import { latestTwo } from './main-rows.ts';
import { lastReadsOf, outcomeText, showsAnomaly } from './outcome.ts';
import { eventsOf } from './rows.ts';
import { RunCards } from './RunCards.tsx';
import type { Scene } from './use-scene.ts';
import { versionsViewOf } from './versions-view.ts';
import { Versions } from './Versions.tsx';
import styles from './Stage.module.css';

interface PaneProps {
  readonly scene: Scene;
  readonly story: PlayedStory;
  readonly side: number;
  readonly anomalies: readonly Claim[];
  readonly showsCut: boolean;
  /** The choice of the level. */
  readonly children: ReactNode;
}

export function Pane(props: PaneProps) {
  const { scene, story, side } = props;
  const past = scene.rows.slice(0, scene.event);
  const events = eventsOf(past, side);
  const cut = props.showsCut ? cutOf(story, events) : undefined;
  const versions = props.showsCut ? undefined : versionsViewOf(scene, side);
  const isMasked = scene.script.maskIndex !== undefined;
  const latest = latestTwo(scene, 'machine', story.machines);
  const isShown = (machine: string) => scene.stories.length === 1 || machine === latest[0];
  return (
    <div className={styles['pane']} role="group" aria-label={`At ${levelWords(story.level)}`}>
      <div className={styles['head']}>
        {props.children}
        {!isMasked && <Outcome {...props} />}
      </div>
      {versions ? (
        <Versions view={versions} />
      ) : (
        <RunCards scene={scene} story={story} side={side} />
      )}
      {(cut ?? versions) === undefined && !isMasked && (
        <Copies
          story={story}
          events={events}
          machines={story.machines.filter(isShown)}
          latest={latest}
          hidesSiblings={scene.script.isBeforeQuestion === true}
        />
      )}
      {cut !== undefined && (
        <figure>
          <CutPicture cut={cut} />
          <figcaption>{cut.sentence}</figcaption>
        </figure>
      )}
    </div>
  );
}

function Outcome({ scene, story, side, anomalies }: PaneProps) {
  const past = scene.rows.slice(0, scene.event);
  const wrong = scene.stories.map((each, at) => showsAnomaly(each, eventsOf(past, at), anomalies));
  const isWrong = wrong[side] === true;
  // Siblings lose no write but settle nothing either, so a tick would pass them off as the repair.
  const hasSiblings = lastReadsOf(eventsOf(past, side)).some(({ value }) => value?.includes('|'));
  const isJudged =
    isWrong || (wrong.includes(true) && past.length === scene.rows.length && !hasSiblings);
  return (
    <p data-wrong={isWrong}>
      {isJudged && (
        <>
          <StateMark status={isWrong ? 'failed' : 'succeeded'} size={16} />
          <span className="visually-hidden">{isWrong ? 'Goes wrong: ' : 'Goes well: '}</span>
        </>
      )}
      {outcomeText(story, eventsOf(past, side))}
    </p>
  );
}
