/**
 * A scripted schedule: its steps in order, and the runs, workers and keys that they name.
 */
import {
  isRemark,
  parseScriptedLine,
  remedyFor,
  type RunName,
  type RunStep,
  type ScriptedLine,
  type StageStep,
} from '@stormglass/contract/notation';
import { type Key, must, type NodeId, type StorageId, type WorkerId } from '@stormglass/core';
import { FAULT_FREE_SCENARIO, CONTROL_MACHINE } from '../schedule/scenario.ts';

const QUOTED_LENGTH_MAX = 80;
const LINE_LENGTH_MAX = 300;
/** The nodes of a key with replicas, its owner first. */
const REPLICAS = ['s1', 's2', 's3'] as const;

export interface SourceLine {
  readonly text: string;
  /** Counts from 0, and identifies the line however the lines are reordered. */
  readonly lineIndex: number;
}

/** A line cannot be read or played. The message quotes the line and names a remedy. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
  readonly lineIndex: number;

  constructor({ text, lineIndex }: SourceLine, problem: string) {
    super(`"${text.slice(0, QUOTED_LENGTH_MAX)}" ${problem}`);
    this.lineIndex = lineIndex;
  }
}

export type Line = ScriptedLine & SourceLine;
export type RunLine = RunStep & SourceLine;
export type StageLine = StageStep & SourceLine;

export interface ScriptedNode {
  readonly id: NodeId;
  readonly worker: WorkerId;
  readonly steps: readonly RunLine[];
}

export interface ScriptedRun {
  readonly name: RunName;
  readonly steps: readonly RunLine[];
  readonly nodes: readonly ScriptedNode[];
  readonly edges: readonly (readonly [NodeId, NodeId])[];
  /** The run whose session it continues. */
  readonly continues: RunName | undefined;
}

export interface ScriptedSchedule {
  readonly steps: readonly (RunLine | StageLine)[];
  readonly runs: ReadonlyMap<RunName, ScriptedRun>;
  readonly workers: readonly WorkerId[];
  /** In order of appearance. */
  readonly keys: readonly Key[];
  readonly owners: ReadonlyMap<Key, StorageId>;
  /** The keys of the lines `replicate`. */
  readonly replicated: readonly Key[];
  readonly storages: readonly StorageId[];
}

/** Leaves out blank lines and comments. */
export const sourceLines = (texts: readonly string[]): SourceLine[] =>
  texts
    .map((text, lineIndex) => ({ text: text.trim(), lineIndex }))
    .filter(({ text }) => !isRemark(text));

export function parseLine(source: SourceLine): Line {
  if (source.text.length > LINE_LENGTH_MAX)
    throw new ScheduleError(source, `is too long. Use at most ${LINE_LENGTH_MAX} characters.`);
  const line = parseScriptedLine(source.text);
  if (line === undefined)
    throw new ScheduleError(source, `cannot be read. ${remedyFor(source.text)}`);
  return { ...line, ...source };
}

export const isStep = (line: Line): line is RunLine | StageLine =>
  line.kind !== 'continues' && line.kind !== 'shape' && line.kind !== 'owner';

export const isWorkerName = (name: string): boolean =>
  name !== CONTROL_MACHINE &&
  !FAULT_FREE_SCENARIO.storages.includes(name) &&
  !/^store(?:\(.+\))?$/u.test(name);

export function keysOf(line: Line): readonly Key[] {
  const subject = line.kind === 'run' ? line.operation : line;
  if ('keys' in subject) return subject.keys;
  return 'key' in subject ? [subject.key] : [];
}

export function scheduleOf(lines: readonly Line[]): ScriptedSchedule {
  const byRun = Map.groupBy(
    lines.filter((line) => line.kind === 'run'),
    ({ run }) => run,
  );
  const machines = lines.flatMap((line) => ('worker' in line ? (line.worker ?? []) : []));
  const replicated = lines.flatMap((line) => (line.kind === 'replicate' ? line.key : []));
  const storages: readonly StorageId[] =
    replicated.length > 0 ? REPLICAS : FAULT_FREE_SCENARIO.storages;
  return {
    steps: lines.filter(isStep),
    replicated: [...new Set(replicated)],
    storages,
    runs: new Map([...byRun].map(([name, steps]) => [name, runOf(name, steps, lines)])),
    workers: [...new Set(machines)]
      .filter((name) => isWorkerName(name) && !storages.includes(name))
      .toSorted(),
    keys: [...new Set(lines.flatMap(keysOf))],
    owners: new Map(
      lines.flatMap((line) =>
        line.kind === 'owner' ? line.keys.map((key) => [key, line.storage] as const) : [],
      ),
    ),
  };
}

function runOf(name: RunName, steps: readonly RunLine[], lines: readonly Line[]): ScriptedRun {
  const nodes = [...Map.groupBy(steps, ({ node }) => node)].map(([id, own]) => ({
    id,
    worker: must(own[0], 'a step of the node').worker,
    steps: own,
  }));
  const chain = nodes.slice(1).map(({ id }, index) => [nodes[index]?.id ?? '', id] as const);
  const own = lines.filter((line) => 'run' in line && line.run === name);
  return {
    name,
    steps,
    nodes,
    edges: own.findLast((line) => line.kind === 'shape')?.edges ?? chain,
    continues: own.findLast((line) => line.kind === 'continues')?.earlier,
  };
}
