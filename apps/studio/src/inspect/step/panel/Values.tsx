/** The values of an access, with differing lines highlighted. Several have their vectors in columns. */
import type { Timeline } from '@stormglass/contract';
import { use } from 'react';
import { Link } from 'wouter';
import { BackendContext } from '../../../base/backend/backend.ts';
import { joinGroupsOf } from '../../../base/clock-glyph/join-groups.tsx';
import { VersionTable } from '../../../base/clock-glyph/VersionTable.tsx';
import { versionInRun } from '../../../base/run/marks/access-versions.ts';
import { InlineVector } from '../../../base/run/marks/AccessVersions.tsx';
import { withBreaks } from '../../../base/ui/with-breaks.tsx';
import { commonReadOf, linesOf, type ShownValue } from './shown-values.ts';
import { WriterLink } from './WriterLink.tsx';
import styles from './Panel.module.css';

const LINES_MAX = 12;

const linesOfValue = ({ preview, version }: ShownValue): readonly string[] =>
  preview === undefined
    ? [Object.keys(version).length === 0 ? 'none' : 'not recorded']
    : linesOf(preview);

interface ValuesProps {
  readonly timeline: Timeline;
  readonly name: string;
  readonly values: readonly ShownValue[];
  /** The values that last writer wins has dropped. */
  readonly lost?: readonly ShownValue[];
}

function Lines({ value, values }: { readonly value: ShownValue } & Pick<ValuesProps, 'values'>) {
  const hasServer = use(BackendContext) !== undefined;
  const { write, historyHref } = value;
  const own = linesOfValue(value);
  const all = values.map(linesOfValue);
  return (
    <>
      {write?.isOwn === false && 'node' in write.record && <small>in another run</small>}
      <ul className={styles['lines']}>
        {(own.length > LINES_MAX ? [own.join(', ')] : own).map((line, row) => (
          <li
            key={row}
            data-differs={
              (own.length <= LINES_MAX && all.some((other) => !other.includes(line))) || undefined
            }
          >
            {line}
          </li>
        ))}
      </ul>
      {write?.isOwn === false && <WriterLink write={write} />}
      {hasServer && historyHref !== undefined && (
        <Link href={historyHref} className={styles['link'] ?? ''}>
          Find who wrote it
        </Link>
      )}
    </>
  );
}

/** Below the version that all of them had read, if there is one. */
function Vectors({ timeline, name, values }: ValuesProps) {
  const read = commonReadOf(timeline, values);
  const rowOf = (label: string, version: ShownValue['version']) => ({
    name: label,
    label: withBreaks(label),
    ...versionInRun(timeline, name, version),
  });
  const common = read && rowOf(values.length > 2 ? 'all read' : 'both read', read.version);
  return (
    <VersionTable
      title={`Versions of ${name}`}
      groups={[
        ...(common ? [{ rows: [common] }] : []),
        ...joinGroupsOf({ rows: values.map(({ writer, version }) => rowOf(writer, version)) }),
      ]}
    />
  );
}

export function Values({ timeline, name, values, lost = [] }: ValuesProps) {
  return (
    <>
      {values.length > 1 && <Vectors timeline={timeline} name={name} values={values} />}
      <div className={styles['values']}>
        {values.map((value, at) => {
          const shown = values.length === 1 && versionInRun(timeline, name, value.version);
          const isLost = lost.includes(value);
          return (
            <div
              key={at}
              className={styles['value']}
              data-lost={isLost || undefined}
              data-testid="value"
            >
              <p>
                <b>{withBreaks(value.writer)}</b> {isLost && <em>lost</em>}
                {shown && <InlineVector {...shown} />}
              </p>
              <Lines value={value} values={values} />
            </div>
          );
        })}
      </div>
    </>
  );
}
