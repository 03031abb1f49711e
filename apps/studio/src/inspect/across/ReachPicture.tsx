/** The steps of a version's reach, from left to right, on three floors: requests, runs and keys. */
import type { Reach } from '@stormglass/contract';
import { EyeOff } from 'lucide-react';
import { type CSSProperties, useState } from 'react';
import { cutText } from '../../base/run/compare/difference-text.ts';
import { Button } from '../../base/ui/Button.tsx';
import styles from './Reach.module.css';
import { type Group, idOfGroup, labelOf, totalsOf } from './reach-view.ts';

const STEPS_AT_ONCE = 30;
const GROUPS_AT_FIRST = 4;

interface CardProps {
  readonly groups: readonly Group[];
  readonly chosen: Group | undefined;
  readonly onChoose: (group: Group) => void;
}

function Card({ groups, chosen, onChoose }: CardProps) {
  const [isUnfolded, setUnfolded] = useState(false);
  const isChosen = (group: Group): boolean =>
    chosen !== undefined && idOfGroup(group) === idOfGroup(chosen);
  const shown = groups.filter((group, at) => isUnfolded || at < GROUPS_AT_FIRST || isChosen(group));
  if (groups.length === 0) return null;
  const total = groups.reduce((sum, { count }) => sum + count, 0);
  const pipe: CSSProperties & Record<'--flow', string> = {
    '--flow': `${Math.min(8, 2 + Math.log2(total))}px`,
  };
  return (
    <div className={styles['card']} style={pipe}>
      {shown.map((group) => (
        <button
          key={group.group}
          type="button"
          title={group.group}
          aria-pressed={isChosen(group)}
          onClick={() => onChoose(group)}
        >
          <b>{group.count.toLocaleString('en')}</b> <span>{cutText(labelOf(group), 40)}</span>
        </button>
      ))}
      {shown.length < groups.length && (
        <button type="button" onClick={() => setUnfolded(true)}>
          <b /> <small>{groups.length - shown.length} more</small>
        </button>
      )}
    </div>
  );
}

interface ReachPictureProps extends Omit<CardProps, 'groups'> {
  readonly reach: Reach;
  readonly isBack: boolean;
  readonly skipped: readonly string[];
  readonly onFollow: (skipped: string) => void;
}

export function ReachPicture({ reach, isBack, skipped, onFollow, ...choice }: ReachPictureProps) {
  const [stepsMax, setStepsMax] = useState(STEPS_AT_ONCE);
  const { origin, groups } = reach;
  const total = totalsOf(reach).steps;
  const steps = Array.from({ length: Math.min(total, stepsMax) }, (_, at) => at + 1);
  const floors = [
    { kind: 'request', title: 'Requests', note: 'to other services' },
    { kind: 'run', title: 'Runs', note: isBack ? 'that wrote it' : 'that read it' },
    { kind: 'key', title: 'Keys', note: isBack ? 'they read' : 'they wrote' },
  ] as const;
  const columns: CSSProperties & Record<'--steps', number> = {
    '--steps': Math.max(1, steps.length),
  };
  return (
    <section
      className={styles['picture']}
      aria-label="Steps"
      data-testid="reach-picture"
      data-back={isBack || undefined}
    >
      <div
        className={styles['floors']}
        style={columns}
        tabIndex={0}
        role="group"
        aria-label="The steps, from left to right"
      >
        {floors.map(({ kind, title, note }) => (
          <div
            key={kind}
            className={styles['floor']}
            data-kind={kind}
            data-deep={kind === 'key' || undefined}
          >
            <div className={styles['start']}>
              <h3>
                {title} <small>{note}</small>
              </h3>
              {kind === 'key' && (
                <div className={styles['origin']}>
                  <code title={origin.key}>{cutText(origin.key, 32)}</code>
                  {origin.preview !== undefined && (
                    <b data-long={origin.preview.length > 8 || undefined} title={origin.preview}>
                      {cutText(origin.preview, 40)}
                    </b>
                  )}
                </div>
              )}
            </div>
            {steps.map((step) => (
              <div key={step} className={styles['step']}>
                {kind === 'request' && <small>Step {step}</small>}
                <Card
                  groups={groups.filter((group) => group.step === step && group.kind === kind)}
                  {...choice}
                />
              </div>
            ))}
          </div>
        ))}
      </div>
      {(skipped.length > 0 || total > steps.length) && (
        <footer>
          {skipped.map((name) => (
            <span key={name}>
              <EyeOff size={14} aria-hidden /> Without{' '}
              <code>{name.replace(/^keys\/(.*:)$/u, '$1*')}</code>{' '}
              <Button variant="link" onPress={() => onFollow(name)}>
                Follow
              </Button>
            </span>
          ))}
          {total > steps.length && (
            <Button variant="link" onPress={() => setStepsMax(stepsMax + STEPS_AT_ONCE)}>
              {(total - steps.length).toLocaleString('en')} more steps
            </Button>
          )}
        </footer>
      )}
    </section>
  );
}
