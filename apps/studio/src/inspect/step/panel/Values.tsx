/** The values of an access, with differing lines highlighted. Concurrent ones are a picture of versions. */
import type { Timeline } from '@stormglass/contract';
import { use } from 'react';
import { Link } from 'wouter';
import { BackendContext } from '../../../base/backend/backend.ts';
import { legendOf } from '../../../base/clock-glyph/clock-entries.ts';
import { isTagged } from '../../../base/clock-glyph/version-graph.ts';
import { Version, WriteName } from '../../../base/clock-glyph/Version.tsx';
import { VersionColumns } from '../../../base/clock-glyph/VersionColumns.tsx';
import { type PictureWrite, VersionPicture } from '../../../base/clock-glyph/VersionPicture.tsx';
import { isCounter, versionInRun } from '../../../base/run/marks/access-versions.ts';
import { shortValue } from '../../../base/text/short-value.ts';
import { withBreaks } from '../../../base/ui/with-breaks.tsx';
import { Section } from './Section.tsx';
import { commonReadOf, linesOf, type ShownValue } from './shown-values.ts';
import { WriterLink } from './WriterLink.tsx';
import styles from './Panel.module.css';

const LINES_MAX = 12;
/** On a lower screen the card of the common read would push the reason out of sight. */
const COMMON_READ_HEIGHT_MIN = 800;

const linesOfValue = ({ preview, version }: ShownValue): readonly string[] =>
  preview === undefined
    ? [Object.keys(version).length === 0 ? 'none' : 'not recorded']
    : linesOf(preview);

interface ValuesProps {
  readonly timeline: Timeline;
  readonly name: string;
  readonly values: readonly ShownValue[];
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

/** Such values have their vectors in columns, and only their names elsewhere. */
const areCompared = ({ timeline, name, values }: ValuesProps): boolean =>
  values.length > 1 &&
  !isCounter(timeline, name) &&
  values.some(({ version }) => !isTagged(version));

export function ValueCards({ timeline, name, values }: ValuesProps) {
  const isCompared = areCompared({ timeline, name, values });
  return (
    <div className={styles['values']}>
      {values.map((value, at) => {
        const shown = versionInRun(timeline, name, value.version);
        return (
          <div key={at} className={styles['value']} data-testid="value">
            <p>
              <b>{withBreaks(value.writer)}</b>{' '}
              {shown && (isCompared ? <WriteName {...shown} /> : <Version {...shown} />)}
            </p>
            <Lines value={value} values={values} />
          </div>
        );
      })}
    </div>
  );
}

/** The vectors of several values in columns. A low screen must show the reason before them. */
export function ComparedVectors({ timeline, name, values }: ValuesProps) {
  const groups = values.map(({ writer, write, version }) => ({
    label: write?.isOwn === false && 'node' in write.record ? `${writer}, in another run` : writer,
    rows: [{ ...versionInRun(timeline, name, version) }],
  }));
  if (!areCompared({ timeline, name, values })) return null;
  return (
    <Section title="Their version vectors">
      <VersionColumns title={`Versions of ${name}`} groups={groups} />
    </Section>
  );
}

interface ConcurrentValuesProps extends ValuesProps {
  /** The values that last writer wins has dropped. */
  readonly lost?: readonly ShownValue[];
}

/** Concurrent writes side by side, below the version that all of them had read. */
export function ConcurrentValues({ timeline, name, values, lost = [] }: ConcurrentValuesProps) {
  const read = commonReadOf(timeline, values);
  const writes = values.map((value, at): PictureWrite => ({
    id: String(at),
    version: value.version,
    writer: versionInRun(timeline, name, value.version)?.writer,
    read: read?.version ?? {},
    by: <b>{withBreaks(value.writer)}</b>,
    isLost: lost.includes(value),
    note: (
      <div data-testid="value">
        {lost.includes(value) && <b>Lost</b>}
        <Lines value={value} values={values} />
      </div>
    ),
  }));
  if (read !== undefined && window.innerHeight >= COMMON_READ_HEIGHT_MIN)
    writes.unshift({
      id: 'read',
      version: read.version,
      writer: versionInRun(timeline, name, read.version)?.writer,
      value: read.preview && shortValue(read.preview),
      by: values.length === 2 ? 'read by both' : 'read by all',
    });
  return <VersionPicture writes={writes} columns="elsewhere" />;
}

export function Values(props: ValuesProps) {
  const legend = legendOf(props.values.map(({ version }) => version));
  const isShown = !isCounter(props.timeline, props.name);
  return (
    <>
      {props.values.length > 1 ? <ConcurrentValues {...props} /> : <ValueCards {...props} />}
      {legend !== '' && isShown && <p className={styles['legend']}>{legend}</p>}
    </>
  );
}
