/**
 * The items that a machine feeds into the joint log, and their wire format. Each item is one line, so that
 * the controller does not have to parse events that nobody reads.
 */
import {
  encodedEntry,
  eventKinds,
  type LogEntry,
  type ReadOutcome,
  RUN_LINE,
} from '@stormglass/contract';
import { type MachineId, must } from '@stormglass/core';

/** The machine has sent messages with this mark. The events that caused them come before this item. */
interface SentMark {
  readonly type: 'sent';
  readonly mark: number;
}

/** The machine has received another's mark. The events that its messages caused come after this item. */
export interface ReceivedMark {
  readonly type: 'received';
  readonly machine: MachineId;
  readonly incarnation: number;
  readonly mark: number;
}

export type LogItem = LogEntry | SentMark | ReceivedMark;

export const isEntry = (item: LogItem): item is LogEntry => !('type' in item);

const NONE = '-';
const SERVER = 'server';
const ENTRY_FIELDS = /^(\S+) (\S+) ([^ ]*) (\S+) (\S+) (\S+) /u;
const kinds = new Map<string, LogEntry['kind']>(
  ([...eventKinds, RUN_LINE] as const).map((kind) => [kind, kind]),
);
const outcomes: readonly ReadOutcome[] = ['hit', 'miss', 'upstream'];

/** An entry is `at kind invocation outcome place space json`; a mark begins with `>` or `<`. */
function lineOf(item: LogItem): string {
  if (!isEntry(item))
    return item.type === 'sent'
      ? `> ${item.mark}`
      : `< ${item.mark} ${item.machine} ${item.incarnation}`;
  const { at, kind, invocation = NONE, read, space = NONE } = item;
  const place = read?.worker ?? item.mergedAt ?? item.worker ?? SERVER;
  // The space is text chosen by a worker and could contain any character, so its whitespace is replaced.
  const head = `${at} ${kind} ${invocation} ${read?.outcome ?? NONE} ${place}`;
  return `${head} ${space.replaceAll(/\s/gu, '?')} ${item.rawText()}`;
}

function itemOf(line: string): LogItem {
  if (line.startsWith('>')) return { type: 'sent', mark: Number(line.slice(2)) };
  if (line.startsWith('<')) {
    const [, mark, machine = '', incarnation] = line.split(' ');
    return { type: 'received', machine, incarnation: Number(incarnation), mark: Number(mark) };
  }
  const [head, at, name = '', invocation, outcome, place = SERVER, space] = must(
    ENTRY_FIELDS.exec(line) ?? undefined,
    'a line of the log has all its fields',
  );
  const kind = kinds.get(name) ?? 'log';
  const encoded = {
    at: Number(at),
    kind,
    invocation: invocation === NONE ? undefined : invocation,
    outcome: outcomes.find((known) => known === outcome),
    mergedAt: kind === 'storage.merged' ? place : undefined,
    space: space === NONE ? undefined : space,
    text: line.slice(head.length),
  };
  return encodedEntry(encoded, place);
}

export const writeItems = (items: readonly LogItem[]): string => items.map(lineOf).join('\n');

export const readItems = (lines: string): readonly LogItem[] =>
  lines === '' ? [] : lines.split('\n').map(itemOf);
