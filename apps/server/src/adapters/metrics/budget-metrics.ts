/**
 * The gauges of a machine's budgets and promised work, and of its maintenance.
 */
import type { ClusterStatus } from '@stormglass/contract';
import { gauge, type Sample } from './exposition.ts';

const seconds = (ms: number | undefined): number | undefined => ms && ms / 1_000;

/** A row without a value has no sample. */
const byName =
  <Row extends { readonly name: string }>(label: string, rows: readonly Row[] = []) =>
  (valueOf: (row: Row) => number | undefined): readonly Sample[] =>
    rows.flatMap((row): Sample[] => {
      const value = valueOf(row);
      return value === undefined ? [] : [[{ [label]: row.name }, value]];
    });

export function budgetMetrics(status: ClusterStatus): string {
  const { version = '', upgrade, lastBackupAt } = status;
  const [budgets, work] = [byName('budget', status.budgets), byName('work', status.work)];
  return [
    gauge(
      'stormglass_budget_used',
      'The use of a budget, in bytes or as a count.',
      budgets(({ used }) => used),
    ),
    gauge(
      'stormglass_budget_limit',
      'The usage at which a budget starts to refuse work or drop data.',
      budgets(({ limit }) => limit),
    ),
    gauge(
      'stormglass_budget_nearly_full',
      '1 while a budget needs attention.',
      budgets(({ isNearlyFull = false }) => Number(isNearlyFull)),
    ),
    gauge(
      'stormglass_budget_kept_seconds',
      'The age of the oldest item in a budget that drops old data.',
      budgets(({ keepsMs }) => seconds(keepsMs)),
    ),
    gauge(
      'stormglass_work_pending',
      'Promised work that is not done yet.',
      work(({ count }) => count),
    ),
    gauge(
      'stormglass_work_oldest_age_seconds',
      'How long the oldest pending work has waited.',
      work(({ oldestMs }) => seconds(oldestMs)),
    ),
    gauge(
      'stormglass_work_late',
      '1 while the oldest pending work has waited too long.',
      work(({ isLate = false }) => Number(isLate)),
    ),
    gauge(
      'stormglass_file_bytes',
      "The disk space that functions' files and Python's packages take.",
      byName('kind', status.files)(({ bytes }) => bytes),
    ),
    gauge(
      'stormglass_last_backup_timestamp_seconds',
      'When the last backup of the data folder was complete; absent before the first.',
      lastBackupAt === undefined ? [] : Date.parse(lastBackupAt) / 1_000,
    ),
    gauge('stormglass_build_info', 'The release of this machine.', [[{ version }, 1]]),
    gauge(
      'stormglass_upgrade_pending',
      "1 until the cluster's upgrade has ended.",
      Number(upgrade !== undefined),
    ),
  ].join('');
}
