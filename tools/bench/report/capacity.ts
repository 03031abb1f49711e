/** Puts the figures of one size into docs/operating/capacity.md, as a column beside those of other runs. */
import { availableParallelism, totalmem } from 'node:os';
import { table, withBlock } from './markdown.ts';
import { ABSENT, figure } from './wording.ts';

export interface ServerSize {
  readonly memoryMb: number;
  readonly diskMb: number;
  readonly startSeconds: number;
  readonly restartSeconds: number;
  readonly backupSeconds: number;
  readonly restoreSeconds: number;
}

export interface ClusterSize extends Omit<ServerSize, 'restartSeconds'> {
  readonly importSeconds: number;
  readonly joinSeconds: number;
  readonly joinRows: number;
  readonly joinPutSeconds: number;
  readonly killPutSeconds: number;
}

interface Size {
  readonly keys: number;
  readonly server: ServerSize;
  readonly cluster: ClusterSize;
}

const seconds = (value: number): string => `${figure(value)} s`;
const megabytes = (value: number): string => `${Math.round(value).toLocaleString('en')} MB`;

export const cellsOf = ({ server, cluster }: Size): (readonly [label: string, cell: string])[] => [
  ['Server: memory', megabytes(server.memoryMb)],
  ['Server: disk', megabytes(server.diskMb)],
  ['Server: start', seconds(server.startSeconds)],
  ['Server: start after a kill', seconds(server.restartSeconds)],
  ['Server: backup', seconds(server.backupSeconds)],
  ['Server: restore', seconds(server.restoreSeconds)],
  ['Cluster: memory of a machine', megabytes(cluster.memoryMb)],
  ['Cluster: disk of the database', megabytes(cluster.diskMb)],
  ['Cluster: start', seconds(cluster.startSeconds)],
  ['Cluster: a second machine is ready after', seconds(cluster.joinSeconds)],
  ['Cluster: rows that its join reads, with empty caches', cluster.joinRows.toLocaleString('en')],
  ['Cluster: longest put during a join', seconds(cluster.joinPutSeconds)],
  ['Cluster: longest put during a take-over after a kill', seconds(cluster.killPutSeconds)],
  ['Cluster: `pg_dump`', seconds(cluster.backupSeconds)],
  ['Cluster: `pg_restore`', seconds(cluster.restoreSeconds)],
  ['Cluster: import', seconds(cluster.importSeconds)],
  ['Run on', `${availableParallelism()} cores, ${Math.round(totalmem() / 2 ** 30)} GB`],
];

/** The columns that the page has, by their number of keys. */
function columnsIn(page: string): Map<number, ReadonlyMap<string, string>> {
  const block = /<!-- sizes\b.*<!-- end of sizes -->/su.exec(page)?.[0] ?? '';
  const [head = [], ...rows] = block
    .split('\n')
    .filter((line) => line.startsWith('| '))
    .map((line) => line.slice(2, -2).split(' | '));
  return new Map(
    head
      .slice(1)
      .map((keys, at) => [
        Number(keys.replaceAll(',', '')),
        new Map(rows.map(([label = '', ...cells]) => [label, cells[at] ?? ABSENT])),
      ]),
  );
}

export function capacityPage(page: string, size: Size): string {
  const cells = cellsOf(size);
  const columns = [...columnsIn(page).set(size.keys, new Map(cells))].toSorted(([a], [b]) => a - b);
  const head = ['Keys', ...columns.map(([keys]) => keys.toLocaleString('en'))];
  const rows = cells.map(([label]) => [
    label,
    ...columns.map(([, column]) => column.get(label) ?? ABSENT),
  ]);
  return withBlock(page, 'sizes', [table(head, rows)]);
}
