/**
 * Reads the lines of a schedule.
 */
import { type Key, must, type NodeId, type StorageId } from '@stormglass/core';
import type { Operation, RunName, ScriptedSchedule, Step, WrittenValue } from './schedule.ts';

type Groups = Readonly<Record<string, string>>;

const word = '[^\\s=@.:]+';

const operations: readonly (readonly [RegExp, (groups: Groups) => Operation])[] = [
  [
    /^(?<operation>get|all|argument|delete) (?<key>\S+)$/u,
    ({ operation, key = '' }) =>
      operation === 'get' || operation === 'all' || operation === 'argument'
        ? { kind: operation, key }
        : { kind: 'delete', key },
  ],
  [
    /^put (?<key>[^\s=]+)=(?<value>.+)$/u,
    ({ key = '', value = '' }) => ({ kind: 'put', key, value: writtenOf(value) }),
  ],
  [
    /^count (?<key>\S+) (?<add>-?\d+)$/u,
    ({ key = '', add }) => ({ kind: 'count', key, add: Number(add) }),
  ],
  [/^fail$/u, () => ({ kind: 'fail' })],
];

const stageSteps: readonly (readonly [RegExp, (groups: Groups) => Step])[] = [
  [
    /^(?<kind>init|write) (?<key>[^\s=]+)=(?<value>.+)$/u,
    ({ kind, key = '', value = '' }) => ({
      kind: kind === 'init' ? 'init' : 'write',
      key,
      value: literalOf(value),
    }),
  ],
  [/^erase (?<key>\S+)$/u, ({ key = '' }) => ({ kind: 'erase', key })],
  [
    /^(?<kind>warm|evict) (?<cache>[^\s:]+):(?<keys>\S+)$/u,
    ({ kind, cache = '', keys = '' }) => ({
      kind: kind === 'warm' ? 'warm' : 'evict',
      cache,
      keys: keys.split(','),
    }),
  ],
  [
    /^push(?: (?<key>\S+))?(?: to (?<cache>\S+))?$/u,
    ({ key, cache }) => ({ kind: 'push', key, cache }),
  ],
  [
    /^(?<kind>hold|lose|heal) (?<from>[^\s>]+)>(?<to>\S+)$/u,
    ({ kind, from = '', to = '' }) => ({
      kind: kind === 'hold' ? 'hold' : kind === 'lose' ? 'lose' : 'heal',
      from,
      to,
    }),
  ],
  [
    /^(?<kind>keep|pass) (?<type>\S+) to (?<machine>\S+)$/u,
    ({ kind, type = '', machine = '' }) => ({
      kind: kind === 'keep' ? 'keep' : 'pass',
      type,
      machine,
    }),
  ],
  [
    /^(?<kind>crash|settle|backup|restore) (?<machine>\S+)$/u,
    ({ kind = '', machine = '' }) => ({ kind: machineVerb(kind), machine }),
  ],
  [/^mark (?<mark>\S+)$/u, ({ mark = '' }) => ({ kind: 'mark', mark })],
  [/^wait (?<ms>\d+)$/u, ({ ms }) => ({ kind: 'wait', durationMs: Number(ms) })],
];

const runLine = new RegExp(
  `^(?<run>${word})(?:\\.(?<node>${word}))?@(?<cache>${word}) (?<rest>.*?)(?<background> &)?$`,
  'u',
);
const shapeLine = /^shape (?<run>\S+): (?<edges>.+)$/u;
const ownerLine = /^owner (?<storage>[^\s:]+):(?<keys>\S+)$/u;
const continuesLine = /^(?<run>\S+) continues (?<before>\S+)$/u;

export function parseSchedule(text: string): ScriptedSchedule {
  const steps: Step[] = [];
  const edges = new Map<RunName, readonly (readonly [NodeId, NodeId])[]>();
  const continues = new Map<RunName, RunName>();
  const owners = new Map<Key, StorageId>();
  for (const untrimmed of text.split('\n')) {
    const line = untrimmed.trim();
    if (line === '') continue;
    const shape = groupsOf(shapeLine, line);
    const owner = groupsOf(ownerLine, line);
    const continued = groupsOf(continuesLine, line);
    if (shape !== undefined) edges.set(shape['run'] ?? '', edgesOf(shape['edges'] ?? ''));
    else if (continued !== undefined) {
      continues.set(continued['run'] ?? '', continued['before'] ?? '');
    } else if (owner !== undefined) {
      for (const key of (owner['keys'] ?? '').split(',')) owners.set(key, owner['storage'] ?? '');
    } else steps.push(stepOf(line));
  }
  return { steps, edges, continues, owners };
}

function stepOf(line: string): Step {
  const groups = groupsOf(runLine, line);
  if (groups === undefined) {
    return must(firstMatch(stageSteps, line), `Not a step of a schedule: ${line}`);
  }
  const { run = '', node, cache = '', rest = '', background } = groups;
  const operation = must(firstMatch(operations, rest), `Not an operation: ${rest}`);
  const isAwaited = background === undefined;
  return { kind: 'run', run, node: node ?? cache, cache, operation, isAwaited };
}

function firstMatch<T>(
  rows: readonly (readonly [RegExp, (groups: Groups) => T])[],
  text: string,
): T | undefined {
  for (const [pattern, make] of rows) {
    const groups = groupsOf(pattern, text);
    if (groups !== undefined) return make(groups);
  }
  return undefined;
}

function machineVerb(kind: string): 'crash' | 'settle' | 'backup' | 'restore' {
  return kind === 'crash' || kind === 'settle' || kind === 'backup' ? kind : 'restore';
}

const groupsOf = (pattern: RegExp, text: string): Groups | undefined => {
  const match = pattern.exec(text);
  return match === null ? undefined : (match.groups ?? {});
};

const edgesOf = (text: string): readonly (readonly [NodeId, NodeId])[] =>
  text.split(/\s+/u).map((edge) => {
    const [from = '', to = ''] = edge.split('>');
    return [from, to] as const;
  });

/** A number, or the text itself. */
const literalOf = (text: string): unknown => (/^-?\d+$/u.test(text) ? Number(text) : text);

function writtenOf(text: string): WrittenValue {
  const sum = groupsOf(/^(?<key>[^\s+]+)\+(?<plus>\d+)$/u, text);
  if (sum === undefined) return { literal: literalOf(text) };
  return { key: sum['key'] ?? '', plus: Number(sum['plus']) };
}
