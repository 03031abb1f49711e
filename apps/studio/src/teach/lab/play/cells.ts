/** Describes the steps of a play as cells in lanes. Pure. */
import {
  type LabAccess,
  type LabStep,
  MAIN_RUN,
  type Move,
  type NodeMove,
  type PlayResult,
  verbOf,
} from '@stormglass/contract/lab';
import { valueText } from '@stormglass/contract/text/short-value';
import type { MarkKind } from '../../../base/ui/mark-shapes.ts';
import { markOfRead } from '../../../base/run/marks/read-outcome.ts';
import { namesText } from '../../../base/text/phrases.ts';

const OUTSIDE_LANE = 'outside';

/** A cell has room for so many reads and writes. */
const VALUES_MAX = 2;

export interface Cell {
  readonly lane: string;
  readonly name: string;
  /** Follows the name where there is room. */
  readonly verb?: string | undefined;
  /** The second line: a key, or a verb. */
  readonly detail: string;
  /** Take the place of `detail` once the step is played. A value is `→ 1` if read, `← 0` if written. */
  readonly values?: readonly { readonly key: string; readonly text: string }[] | undefined;
  /** The step in words: "dan reads posts:ben". */
  readonly label: string;
  readonly mark?: MarkKind | 'crash' | undefined;
  readonly isDifferent?: boolean | undefined;
  /** Draws the cell dashed, and says why: "does not happen at Causal". */
  readonly absence?: string | undefined;
}

const dispositionWords = { hold: 'Held back', release: 'Let go', drop: 'Dropped' };

export const isRead = ({ operation }: LabAccess): boolean => verbOf(operation) === 'reads';

export const nodeName = ({ run, node }: Pick<NodeMove, 'run' | 'node'>): string =>
  run === MAIN_RUN || run === node ? node : `${run}.${node}`;

function cellValue(access: LabAccess): string {
  const { operation, value, siblings } = access;
  if (siblings.length > 1) return `→ ${siblings.map((sibling) => valueText(sibling)).join(' | ')}`;
  return `${isRead(access) ? '→' : '←'} ${operation === 'merge' && !(typeof value === 'number' && value < 0) ? '+' : ''}${valueText(value)}`;
}

const keysText = (keys: readonly string[]): string =>
  keys.length > 1 ? `${keys.length} keys` : (keys[0] ?? '');

/** The cell of a move that has not been played, so that the outcome of a read is not known. */
export function cellOfMove(move: Move, worker?: string): Cell {
  switch (move.kind) {
    case 'node': {
      const [name, verb, keys] = [nodeName(move), verbOf(move.operation), keysText(move.keys)];
      return {
        lane: worker ?? move.worker,
        name,
        verb: keys === '' ? undefined : verb,
        detail: keys || verb,
        label: `${name} ${verb} ${keys}`.trimEnd(),
      };
    }
    case 'push': {
      const detail = keysText(move.keys);
      const label = `${detail} ${move.keys.length > 1 ? 'reach' : 'reaches'} ${move.worker}`;
      return { lane: `to ${move.worker}`, name: 'update', detail, label, mark: 'update' };
    }
    case 'gossip': {
      const label = `${move.from} tells ${move.to} about ${move.key}`;
      return {
        lane: `to ${move.to}`,
        name: 'gossip',
        detail: `of ${move.from}`,
        label,
        mark: 'update',
      };
    }
    case 'notice': {
      const label = `the commit notice of ${move.run} reaches ${move.worker}`;
      const detail = `of ${move.run}`;
      return { lane: `to ${move.worker}`, name: 'notice', detail, label, mark: 'update' };
    }
    case 'trigger':
    case 'mail': {
      const name = move.kind === 'mail' ? 'message' : 'result';
      const label = `${move.from}’s ${name} reaches ${move.to}`;
      return {
        lane: `to ${worker ?? 'a worker'}`,
        name,
        detail: `of ${move.from}`,
        label,
        mark: 'update',
      };
    }
    case 'hold':
    case 'release':
    case 'drop': {
      const cell = cellOfMove(move.message, worker);
      const label = `${dispositionWords[move.kind]}: ${cell.label}`;
      return { ...cell, name: move.kind, label, mark: move.kind === 'drop' ? 'left' : 'update' };
    }
    case 'start':
      return { lane: OUTSIDE_LANE, name: move.run, detail: 'starts', label: `${move.run} starts` };
    case 'write':
    case 'erase': {
      const label = `another run ${move.kind === 'write' ? 'writes' : 'deletes'} ${move.key}`;
      return { lane: OUTSIDE_LANE, name: 'other', detail: move.key, label, mark: 'write' };
    }
    case 'evict': {
      const detail = keysText(move.keys);
      return {
        lane: move.worker,
        name: 'evict',
        detail,
        label: `${move.worker} evicts ${detail}`,
        mark: 'left',
      };
    }
    case 'crash':
      return {
        lane: move.worker,
        name: move.worker,
        detail: 'crashes',
        label: `${move.worker} crashes`,
        mark: 'crash',
      };
    case 'resume': {
      const [name, value] = [nodeName(move), valueText(move.value)];
      const label = `${name} is resumed with ${value}`;
      return { lane: OUTSIDE_LANE, name, verb: 'gets', detail: value, label };
    }
    case 'signal': {
      const label = `${move.from}’s cloud.${move.action} reaches ${move.run}`;
      return { lane: OUTSIDE_LANE, name: move.action, detail: move.run, label };
    }
    case 'wait':
      return { lane: OUTSIDE_LANE, name: 'time', detail: 'passes', label: 'time passes' };
  }
}

function markOfAccess({ records }: PlayResult, access: LabAccess): MarkKind {
  if (!isRead(access)) return access.operation === 'merge' ? 'merge' : 'write';
  if (access.siblings.length > 1) return 'siblings';
  const record = records[(access.seq ?? 0) - 1];
  return record?.kind === 'cache.read' ? markOfRead(record) : 'hit';
}

/** The access that represents a step: one of the followed key, or else its last write, or its first read. */
export const leadAccess = (accesses: readonly LabAccess[], followed: string | undefined) =>
  accesses.findLast(({ key }) => key === followed) ??
  accesses.findLast((access) => !isRead(access)) ??
  accesses[0];

/** The writes of a whole call, or else its reads. The followed key must not change a step's name. */
function operationsOf(accesses: readonly LabAccess[]): [verb: string, keys: string[]][] {
  const writes = accesses.filter((access) => !isRead(access));
  const named = Map.groupBy(writes.length > 0 ? writes : accesses, ({ operation }) =>
    verbOf(operation),
  );
  return [...named].map(([verb, own]) => [verb, [...new Set(own.map(({ key }) => key))]]);
}

function cellOfStep(
  play: PlayResult,
  { move, worker, status }: LabStep,
  accesses: readonly LabAccess[],
  followed: string | undefined,
): Cell {
  const cell = cellOfMove(move, worker);
  if (status === 'skipped') return { ...cell, absence: 'does not happen' };
  const lead = leadAccess(accesses, followed);
  if (lead === undefined || move.kind !== 'node') return cell;
  const shown = accesses
    .toSorted((a, b) => Number(b.key === lead.key) - Number(a.key === lead.key))
    .slice(0, VALUES_MAX);
  const played = {
    ...cell,
    values: shown.map((access) => ({ key: access.key, text: cellValue(access) })),
    mark: markOfAccess(play, lead),
  };
  if (move.operation !== 'call') return played;
  const operations = operationsOf(accesses);
  const label = `${cell.name} ${namesText(operations.map(([verb, keys]) => `${verb} ${keysText(keys)}`))}`;
  return { ...played, label, verb: operations.length === 1 ? operations[0]?.[0] : undefined };
}

export function cellsOf(play: PlayResult, followed?: string): Cell[] {
  const byStep = Map.groupBy(play.accesses, ({ step }) => step);
  return play.steps.map((step, at) => cellOfStep(play, step, byStep.get(at + 1) ?? [], followed));
}
