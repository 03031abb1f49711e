/** A playable story: the strip of levels, its picture at one or two of them, and its tracks. */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Claim } from '@stormglass/lessons';
import {
  ArrowLeft,
  ArrowRight,
  ChevronDown,
  ChevronUp,
  Columns2,
  ListOrdered,
  Pause,
  Play,
  Spline,
} from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { levelWords } from '../../../base/text/levels.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { useIsNarrow } from '../use-is-narrow.ts';
import { EventTable } from './EventTable.tsx';
import { MeasuredBeside, Timing, TimingDials } from './late-parts.tsx';
import { eventMsOf } from './playback.ts';
import { NamedPicture } from './NamedPicture.tsx';
import { hasNamedPicture, isReadLine, type Script, tellsOwnLevelFirst } from './script.ts';
import { StoryPicture } from './StoryPicture.tsx';
import { StoryStrip } from './StoryStrip.tsx';
import { StoryTracks } from './StoryTracks.tsx';
import type { Scene } from './scene.ts';
import { levelsOf, showsCut, showsRule, useScene, type View } from './use-scene.ts';
import styles from './Stage.module.css';

/** Large text on a small phone. Tracks would scroll sideways there, so the table tells the story. */
const CRAMPED = '(width < 18em)';

export interface StageControls {
  readonly script: Script;
  readonly view: View;
  readonly onChange: (change: View) => void;
}

interface StageToolsProps extends StageControls {
  /** Absent if the story cannot be opened in the Lab. */
  readonly onLab?: ((level: ConsistencyLevel) => void) | undefined;
}

export function StageTools({ script, view, onChange, onLab }: StageToolsProps) {
  if (script.maskIndex !== undefined || !script.lines.slice(0, script.endIndex).some(isReadLine))
    return null;
  const [level, against] = levelsOf(script, view);
  const toLab = onLab && (
    <TouchButton variant="plain" onClick={() => onLab(level)}>
      Open in the Lab
    </TouchButton>
  );
  if (script.timing !== undefined || hasNamedPicture(script))
    return <span className={styles['tools']}>{toLab}</span>;
  const other = ([script.against, 'causal-cut', 'lww'] as const).find(
    (each) => each !== undefined && each !== level,
  );
  const hasRule = showsRule(script, view);
  const hasCut = showsCut(script, view);
  return (
    <span className={styles['tools']}>
      <TouchButton
        variant="plain"
        aria-pressed={against !== level && !hasRule}
        onClick={() =>
          onChange({
            event: undefined,
            why: false,
            against: against === level ? other : hasRule ? against : level,
          })
        }
      >
        <Columns2 size={15} aria-hidden />
        Two levels
      </TouchButton>
      <TouchButton
        variant="plain"
        aria-pressed={hasCut}
        onClick={() => onChange({ show: hasCut ? 'caches' : 'cut', why: false })}
      >
        <Spline size={15} aria-hidden />
        Draw the cut
      </TouchButton>
      <TouchButton
        variant="plain"
        title="Read rule (Y)"
        aria-pressed={hasRule}
        onClick={() => onChange({ why: !hasRule })}
      >
        <ListOrdered size={15} aria-hidden /> Read rule
      </TouchButton>
      {toLab}
    </span>
  );
}

interface TransportProps {
  readonly scene: Scene;
  readonly onEvent: (event: number) => void;
}

function Transport({ scene, onEvent }: TransportProps) {
  const { event, rows, script } = scene;
  const eventMs = eventMsOf(scene, event);
  const [playing, setPlaying] = useState<Script>();
  const isPlaying = playing === script && event < rows.length;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => {
      if (event + 1 === rows.length) setPlaying(undefined);
      onEvent(event + 1);
    }, eventMs);
    return () => clearTimeout(timer);
  }, [isPlaying, event, eventMs, rows.length, onEvent]);
  const go = (to: number, isPlayed = false) => {
    setPlaying(isPlayed ? script : undefined);
    onEvent(Math.max(1, Math.min(rows.length, to)));
  };
  return (
    <>
      <TouchButton aria-label="Previous event" onClick={() => go(event - 1)}>
        <ArrowLeft size={16} aria-hidden />
      </TouchButton>
      <TouchButton
        aria-label={isPlaying ? 'Pause' : 'Play the story'}
        onClick={() => go(event === rows.length ? 1 : event, !isPlaying)}
      >
        {isPlaying ? <Pause size={15} aria-hidden /> : <Play size={15} aria-hidden />}
      </TouchButton>
      <TouchButton aria-label="Next event" onClick={() => go(event + 1)}>
        <ArrowRight size={16} aria-hidden />
      </TouchButton>
    </>
  );
}

interface ScriptStageProps extends StageControls {
  readonly anomalies: readonly Claim[];
  /** Stands below the tracks. */
  readonly children?: ReactNode;
}

export function ScriptStage({ script, view, anomalies, onChange, children }: ScriptStageProps) {
  const { scene, failure } = useScene(script, view);
  const isNarrow = useIsNarrow();
  const [hasTable, setTable] = useState(() => matchMedia(CRAMPED).matches);
  const [chosen, setChosen] = useState<{ readonly script: Script; readonly side: number }>();
  if (failure !== undefined) return <p role="alert">This story cannot be played. {failure}</p>;
  const onEvent = (event: number) => onChange({ event });
  if (scene !== undefined && hasNamedPicture(scene.script))
    return (
      <div className={styles['stage']}>
        <div className={styles['named']}>
          <NamedPicture scene={scene} />
        </div>
        {scene.rows.length > 0 && (
          <>
            <div className={styles['tools']}>
              <Transport scene={scene} onEvent={onEvent} />
            </div>
            <EventTable scene={scene} variant="full" onEvent={onEvent} />
          </>
        )}
      </div>
    );
  if (scene === undefined || scene.rows.length === 0) return null;
  const { stories } = scene;
  const { timing } = scene.script;
  if (timing !== undefined && stories[0] !== undefined)
    return (
      <div className={styles['stage']}>
        {isNarrow && <TimingDials block={timing} />}
        <Timing block={timing} script={scene.script} story={stories[0]} />
        <MeasuredBeside block={timing} />
      </div>
    );
  const isMasked = scene.script.maskIndex !== undefined;
  const hasRule = showsRule(scene.script, view);
  // Two levels show the rule of the chosen one.
  const isCompared = stories.length > 1 && !hasRule;
  // A step that adds lines and a second level tells its own level first.
  const startsAtFirst = view.against === undefined && tellsOwnLevelFirst(scene.script);
  const comparedSide = chosen?.script === scene.script ? chosen.side : Number(!startsAtFirst);
  const side = isCompared ? comparedSide : stories.length - 1;
  const story = stories[side];
  // At two levels the strip changes the second. A click on one of the two leaves that alone.
  const choose = (level: ConsistencyLevel) =>
    onChange({
      event: undefined,
      against: level,
      ...((!isCompared || stories.some((shown) => shown.level === level)) && { level }),
    });
  const levelSwitch = (
    <div className={styles['switch']} role="group" aria-label="Shown level">
      {stories.map(({ level }, at) => (
        <button
          key={level}
          type="button"
          aria-pressed={at === side}
          onClick={() => setChosen({ script: scene.script, side: at })}
        >
          {levelWords(level)}
        </button>
      ))}
    </div>
  );
  const Chevron = hasTable ? ChevronDown : ChevronUp;
  return (
    <div className={styles['stage']} data-question={isMasked || undefined}>
      {/* An open question hides the strip, which keeps its room so that the stage stays in place. */}
      <div className={styles['strip']}>
        <StoryStrip
          isOneShown={hasRule}
          scene={scene}
          anomalies={isMasked ? [] : anomalies}
          onChoose={choose}
        />
      </div>
      <div className={styles['pictures']}>
        {story && (
          <StoryPicture
            scene={scene}
            story={story}
            side={side}
            anomalies={anomalies}
            showsCut={showsCut(scene.script, view)}
            rule={hasRule ? { onClose: () => onChange({ why: false }) } : undefined}
            title={isCompared ? levelSwitch : undefined}
          />
        )}
      </div>
      <div className={styles['foot']}>
        <StoryTracks
          scene={scene}
          onEvent={onEvent}
          onSession={(event) => onChange({ event, why: true })}
        />
        <div>
          <Transport scene={scene} onEvent={onEvent} />
          <TouchButton variant="plain" aria-expanded={hasTable} onClick={() => setTable(!hasTable)}>
            Events
            <Chevron size={15} aria-hidden />
          </TouchButton>
        </div>
        {/* A screen reader always gets the table, which tells the story in its order. */}
        <div className={hasTable ? styles['table'] : 'visually-hidden'}>
          <EventTable
            scene={scene}
            {...(hasTable ? { variant: 'full', onEvent } : { variant: 'plain' })}
          />
        </div>
      </div>
      {children}
    </div>
  );
}
