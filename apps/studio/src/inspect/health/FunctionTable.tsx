/** Functions with their users, their health and their usage. The worst comes first, unless one sorts. */
import type { FunctionSummary } from '@stormglass/contract';
import { Link } from 'wouter';
import { functionAddress } from '../../base/address/addresses.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { LinkedRow } from '../../base/page/LinkedRow.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { LongList } from '../../base/ui/LongList.tsx';
import { withBreaks } from '../../base/ui/with-breaks.tsx';
import { HEALTH_SPAN } from '../../base/text/time-text.ts';
import { callsOf, worstFirst } from './health.ts';
import { DraftBadge, Marks, RunBars } from './HealthCells.tsx';
import { type Definitions, type Users, usersOf } from './use-definitions.ts';
import type { Health } from '../../base/backend/use-health.ts';
import styles from './Health.module.css';
import { UsageCells, UsageHeads } from './UsageColumns.tsx';
import type { Usage } from './use-usage.ts';

function usersText({ dags, triggers }: Users): string {
  const endpoints = triggers.filter(({ http }) => http !== undefined).length;
  const counts = [
    [dags.length, 'DAG'],
    [endpoints, 'endpoint'],
    [triggers.length - endpoints, 'schedule'],
  ] as const;
  const texts = counts.flatMap(([count, noun]) => (count === 0 ? [] : countText(count, noun)));
  return texts.length === 0 ? 'not used' : `${dags.length > 0 ? 'in ' : ''}${texts.join(', ')}`;
}

interface FunctionTableProps {
  readonly functions: readonly FunctionSummary[];
  readonly definitions: Definitions;
  readonly health: Health;
  /** Shows only this many rows, without the heads of the columns. */
  readonly rowsMax?: number;
  /** Adds the columns of what each function has used. */
  readonly usage?: Usage | undefined;
}

export function FunctionTable({
  functions,
  definitions,
  health,
  rowsMax,
  usage,
}: FunctionTableProps) {
  const drafts = useFunctions((state) => state.drafts);
  const isWhole = rowsMax === undefined;
  const sorted = functions.toSorted(
    (a, b) =>
      (usage?.compare(a.name, b.name) ?? 0) ||
      worstFirst(health.functions.get(a.name), health.functions.get(b.name)) ||
      Number(a.example !== undefined) - Number(b.example !== undefined) ||
      a.name.localeCompare(b.name),
  );
  return (
    <table
      className={styles['table']}
      aria-label="Functions"
      data-headless={!isWhole}
      data-usage={usage && true}
    >
      <thead>
        <tr>
          <th>Name</th>
          {isWhole && <th data-column="parameters">Parameters</th>}
          <th data-column="users">Used by</th>
          <th data-column="bars">Calls, {HEALTH_SPAN}</th>
          {isWhole && <th data-column="number">Calls</th>}
          {usage && <UsageHeads usage={usage} />}
          <th data-column="marks">Marks</th>
        </tr>
      </thead>
      <tbody>
        <LongList items={sorted.slice(0, rowsMax)}>
          {({ name, parameters }) => {
            const row = health.functions.get(name);
            return (
              <LinkedRow key={name} href={functionAddress(name)} testId={`function-${name}`}>
                <td>
                  <Link href={functionAddress(name)} className={styles['name'] ?? ''}>
                    {withBreaks(name)}
                  </Link>{' '}
                  {drafts.has(name) && <DraftBadge />}
                </td>
                {isWhole && (
                  <td data-column="parameters">
                    <code className={styles['quiet']}>{parameters.join(', ')}</code>
                  </td>
                )}
                <td data-column="users" className={styles['quiet']}>
                  {usersText(usersOf(name, definitions))}
                </td>
                <td data-column="bars">
                  <RunBars row={row} />
                </td>
                {isWhole && (
                  <td data-column="number">
                    {row?.estimated === true && '≈'}
                    {row && callsOf(row).toLocaleString('en')}
                  </td>
                )}
                {usage && <UsageCells row={usage.rows?.get(name)} />}
                <td data-column="marks">
                  <Marks
                    row={row}
                    dags={health.overview?.dags}
                    runs={{ function: name, from: health.overview?.from }}
                  />
                </td>
              </LinkedRow>
            );
          }}
        </LongList>
      </tbody>
    </table>
  );
}
