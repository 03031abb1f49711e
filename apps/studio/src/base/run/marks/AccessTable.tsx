/** A node's reads and writes with their values, sources and whole versions. */
import type { NodeRun, Timeline } from '@stormglass/contract';
import { valueWithin } from '../../text/short-value.ts';
import { withBreaks } from '../../ui/with-breaks.tsx';
import { versionsOfAccess } from './access-versions.ts';
import { Vector } from '../../clock-glyph/Vector.tsx';
import { Mark } from '../../ui/Mark.tsx';
import { markShapes } from '../../ui/mark-shapes.ts';
import { type Access, accessCountsOf, type ConflictOf, firstAccessesOf } from './node-accesses.ts';
import { accessPreview, accessValueText, markOfAccess, originWords } from './read-outcome.ts';
import styles from './AccessTable.module.css';

const ROWS_MAX = 10;
const VALUE_LENGTH_MAX = 48;

export interface AccessTableProps {
  readonly run: NodeRun;
  readonly timeline: Timeline | undefined;
  readonly conflictOf: ConflictOf;
}

/** Concurrent values are in the order of their versions. */
function valuesOf(access: Access): readonly string[] {
  if (access.kind === 'cache.read' && access.values !== undefined && access.siblings <= 3)
    return access.values
      .toSorted((a, b) => a.writer.localeCompare(b.writer))
      .map(({ preview }) => (preview === undefined ? '' : valueWithin(preview, VALUE_LENGTH_MAX)));
  const isOne =
    access.kind === 'cache.read' ? access.siblings === 1 : access.operation !== 'delete';
  const preview = isOne ? accessPreview(access) : undefined;
  return [
    preview === undefined
      ? (accessValueText(access) ?? '')
      : valueWithin(preview, VALUE_LENGTH_MAX),
  ];
}

export function AccessTable(props: AccessTableProps) {
  const { run, conflictOf } = props;
  const { reads, writes } = accessCountsOf(run);
  const rows = firstAccessesOf(run, ROWS_MAX, conflictOf);
  const rest = reads + writes - rows.length;
  const verbs = [reads > 0 && 'read', writes > 0 && 'wrote'].filter(Boolean).join(' and ');
  return (
    <>
      <table className={styles['table']} data-testid="access-table">
        <thead>
          <tr>
            <th>
              {withBreaks(run.node)} {verbs}
            </th>
            <th>Value</th>
            <th>From</th>
            <th>Version</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((access) => (
            <Rows key={access.seq} access={access} {...props} />
          ))}
        </tbody>
      </table>
      {rest > 0 && <p className={styles['rest']}>and {rest.toLocaleString('en')} more</p>}
    </>
  );
}

/** A row for each value, so that concurrent ones stand beside their versions. */
function Rows({
  access,
  run,
  timeline,
  conflictOf,
}: AccessTableProps & { readonly access: Access }) {
  const conflict = conflictOf(access);
  const isDropped = run.uncommitted?.has(access) === true;
  const [values, versions] = [valuesOf(access), versionsOfAccess(access, timeline)];
  return values.map((text, at) => (
    <tr
      key={at}
      data-key={access.key}
      data-outcome={outcomeOf(access)}
      data-version={JSON.stringify(access.version)}
    >
      {at === 0 && (
        <th scope="row" rowSpan={values.length}>
          <Mark kind={conflict ?? markOfAccess(access, isDropped)} />
          <code>{withBreaks(access.key)}</code>
        </th>
      )}
      <td>
        <b>{text}</b>
      </td>
      {at === 0 && (
        <td rowSpan={values.length} className={styles['origin']}>
          {originWords(access)}
          {isDropped && <em>not committed</em>}
          {conflict !== undefined && <em>{markShapes[conflict].words}</em>}
        </td>
      )}
      <td>{versions[at] && <Vector {...versions[at]} />}</td>
    </tr>
  ));
}

export const outcomeOf = (access: Access): string =>
  access.kind === 'cache.read' ? access.outcome : 'write';
