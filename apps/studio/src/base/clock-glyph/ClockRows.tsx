/** Versions as rows, with a column for each writer in which they differ. A column’s largest is boxed. */
import { joinVersions, type VersionVector } from '@stormglass/contract';
import { isTimestamp, versionEntriesOf, withoutEras, writeCountText } from '@stormglass/core';
import type { ReactNode } from 'react';
import { entryWords } from './clock-entries.ts';
import styles from './ClockRows.module.css';

interface ClockRowsProps {
  readonly rows: readonly (readonly [name: ReactNode, version: VersionVector])[];
  readonly note: string;
}

export function ClockRows({ rows: given, note }: ClockRowsProps) {
  const rows = given.map(([name, version]) => [name, withoutEras(version)] as const);
  const entries = versionEntriesOf(rows.map(([, version]) => version).reduce(joinVersions, {}));
  const differing = entries.filter(({ writer, count }) =>
    rows.some(([, version]) => version[writer] !== count),
  );
  const counted = entries.filter(({ writer, count }) => !isTimestamp(writer, count));
  const columns = [differing, counted].find(({ length }) => length > 0) ?? entries;
  return (
    <div className={styles['rows']}>
      <table>
        <tbody>
          <tr>
            <td />
            {columns.map(({ writer, name }) => (
              <th key={writer} scope="col">
                {name}
              </th>
            ))}
          </tr>
          {rows.map(([name, version], at) => (
            <tr key={at}>
              <th scope="row">{name}</th>
              {columns.map(({ writer, count: most }) => {
                const count = version[writer] ?? 0;
                return (
                  <td
                    key={writer}
                    data-most={count === most}
                    title={count > 0 ? entryWords({ writer, count }) : undefined}
                  >
                    {writeCountText(writer, count)}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <p>{note}</p>
    </div>
  );
}
