/** The saved versions: which two are compared, and which one to restore. */
import type { PublishList } from '@stormglass/contract';
import { Link } from 'wouter';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { Button } from '../../base/ui/Button.tsx';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { countText } from '../../base/text/format-amount.ts';
import { capital, namesText } from '../../base/text/phrases.ts';
import { timeText } from '../../base/text/time-text.ts';
import page from '../../base/page/Page.module.css';
import styles from './Versions.module.css';

interface VersionTableProps {
  readonly versions: PublishList['versions'];
  readonly compared: Readonly<Record<'from' | 'to', string>>;
  /** A deleted DAG or function has no current version. */
  readonly isDeleted: boolean;
  /** @param versions with commas between them */
  readonly runsOf: (versions: string) => string | undefined;
  readonly onRestore: (id: string) => void;
}

/** More equal versions than these would make the address of their runs too long. */
const LINKED_VERSIONS_MAX = 500;

export function VersionTable(props: VersionTableProps) {
  const { versions, compared, isDeleted, runsOf, onRestore } = props;
  const backend = useBackend();
  const showsActions = useShowsActions();
  return (
    <div className={page['card']}>
      <table className={styles['versions']} aria-label="Versions, newest first">
        <thead>
          <tr>
            <th style={{ width: 58 }}>From</th>
            <th style={{ width: 36 }}>To</th>
            <th>Version</th>
            <th style={{ width: 92 }}>
              <span className="visually-hidden">Restore</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {versions.map((entry, index) => {
            const { id, version, firstVersion = version, savedAt, actor, runs } = entry;
            const hasDrawing = id === `${version}`;
            const length = hasDrawing ? version - firstVersion + 1 : 1;
            const isCompared = (chosen: string) =>
              hasDrawing && !chosen.includes('.')
                ? firstVersion <= Number(chosen) && Number(chosen) <= version
                : chosen === id;
            const parts = [
              ...entry.functions.map((name) => `function ${name}`),
              ...entry.triggers.map((name) => `trigger ${name}`),
            ];
            const href =
              runs === 0 || length > LINKED_VERSIONS_MAX
                ? undefined
                : runsOf(Array.from({ length }, (_, at) => firstVersion + at).join(','));
            return (
              <tr key={id}>
                {(['from', 'to'] as const).map((side) => (
                  <td key={side}>
                    <input
                      type="radio"
                      name={side}
                      aria-label={`Compare ${side} version ${id}`}
                      checked={isCompared(compared[side])}
                      onChange={() => changeQuery({ ...compared, [side]: id })}
                    />
                  </td>
                ))}
                <td>
                  <p>
                    <strong>{length === 1 ? `v${id}` : `v${firstVersion}–${version}`}</strong>
                    {hasDrawing && (
                      <>
                        {' '}
                        ·{' '}
                        {href === undefined ? (
                          countText(runs, 'run')
                        ) : (
                          <Link href={href}>{countText(runs, 'run')}</Link>
                        )}
                      </>
                    )}
                  </p>
                  {parts.length > 0 && (
                    <p>{capital(namesText(hasDrawing ? ['drawing', ...parts] : parts))}</p>
                  )}
                  <p className={page['quiet']}>
                    {savedAt !== undefined && timeText(savedAt, nowOf(backend))}
                    {actor !== undefined && ` by ${actor}`}
                  </p>
                  {length > 1 && <p className={page['quiet']}>all the same</p>}
                </td>
                <td>
                  {index === 0 && !isDeleted ? (
                    <span className={page['badge']}>current</span>
                  ) : (
                    showsActions && (
                      <Button
                        size="small"
                        aria-label={`Restore version ${id}`}
                        data-testid={`restore-${id}`}
                        needs="deploy"
                        onPress={() => onRestore(id)}
                      >
                        Restore
                      </Button>
                    )
                  )}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
