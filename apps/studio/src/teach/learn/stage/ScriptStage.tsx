/** A playable story: the panes of its levels, the table of events and the slider. */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Claim } from '@stormglass/lessons';
import { isConsistencyLevel, levels, levelWords } from '../../../base/text/levels.ts';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import { TouchSelect } from '../../../base/ui/TouchSelect.tsx';
import { EventSlider } from './EventSlider.tsx';
import { FoldedTable } from './FoldedTable.tsx';
import { Pane } from './Pane.tsx';
import { eventsOf, isDifferent } from './rows.ts';
import type { Script } from './script.ts';
import { type Scene, useScene, type View } from './use-scene.ts';
import styles from './Stage.module.css';

interface ScriptStageProps {
  readonly script: Script;
  readonly view: View;
  readonly anomalies: readonly Claim[];
  readonly onChange: (change: View) => void;
  /** Absent if the story cannot be opened in the Lab. */
  readonly onLab?: ((level: ConsistencyLevel) => void) | undefined;
}

export function ScriptStage({ script, view, anomalies, onChange, onLab }: ScriptStageProps) {
  const { scene, failure } = useScene(script, view);
  if (failure !== undefined) return <p role="alert">This story cannot be played. {failure}</p>;
  if (scene === undefined || scene.rows.length === 0) return null;
  const isMasked = scene.script.maskIndex !== undefined;
  const showsCut = !isMasked && view.show === 'cut';
  const onEvent = (event: number) => onChange({ event });
  const onLevel = (side: number, level: ConsistencyLevel) =>
    onChange({
      event: undefined,
      ...(side === 1 ? { against: level } : { level, against: scene.stories[1]?.level ?? level }),
    });
  return (
    <div
      className={styles['stage']}
      data-question={scene.script.hasQuestion}
      data-levels={scene.stories.length}
      data-cut={showsCut}
      data-versions={scene.script.versions !== undefined}
    >
      <Band scene={scene} showsCut={showsCut} onChange={onChange} onLab={onLab} />
      <div className={styles['panes']}>
        {scene.stories.map((story, side) => (
          <Pane
            key={side === 0 ? 'first' : 'second'}
            {...{ scene, story, side, anomalies, showsCut }}
          >
            {isMasked ? (
              <b>{levelWords(story.level)}</b>
            ) : (
              <TouchSelect
                aria-label={side === 0 ? 'Level' : 'Second level'}
                value={story.level}
                onChange={({ currentTarget: { value } }) =>
                  isConsistencyLevel(value) && onLevel(side, value)
                }
              >
                {levels.map(({ level, words }) => (
                  <option
                    key={level}
                    value={level}
                    disabled={level === scene.stories[1 - side]?.level}
                  >
                    {words}
                  </option>
                ))}
              </TouchSelect>
            )}
          </Pane>
        ))}
      </div>
      <FoldedTable scene={scene} onEvent={onEvent} />
      <EventSlider scene={scene} onEvent={onEvent} />
    </div>
  );
}

interface BandProps extends Pick<ScriptStageProps, 'onChange' | 'onLab'> {
  readonly scene: Scene;
  readonly showsCut: boolean;
}

function Band({ scene: { script, stories, rows }, showsCut, onChange, onLab }: BandProps) {
  const level = stories[0]?.level;
  const isCompared = stories.length > 1;
  const other = ([script.against, 'causal-cut', 'lww'] as const).find(
    (each) => each !== undefined && each !== level,
  );
  const difference = rows.find(isDifferent)?.number;
  const hasReads = eventsOf(rows, 0).some(({ kind }) => kind === 'read');
  return (
    <div className={styles['band']}>
      <p>
        <strong>Simulation</strong>{' '}
        {isCompared && (
          <>
            <span className={styles['optional']}>the same story at two levels</span>{' '}
            {difference === undefined ? (
              <b>no difference</b>
            ) : (
              <span>
                first difference: <b>event {difference}</b>
              </span>
            )}
          </>
        )}
      </p>
      {script.maskIndex === undefined && hasReads && (
        <>
          <TouchButton
            aria-pressed={isCompared}
            onClick={() => onChange({ event: undefined, against: isCompared ? level : other })}
          >
            Two levels
          </TouchButton>
          <TouchButton
            aria-pressed={showsCut}
            onClick={() => onChange({ show: showsCut ? 'caches' : 'cut' })}
          >
            Draw the cut
          </TouchButton>
          {onLab && level && (
            <TouchButton onClick={() => onLab(level)}>Open in the Lab</TouchButton>
          )}
        </>
      )}
    </div>
  );
}
