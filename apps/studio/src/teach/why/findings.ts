/** The lost updates and skews of a recorded run, each told as Find races tells a race. Pure. */
import {
  committedWritesOf,
  type InvocationStatus,
  type InvocationTrace,
} from '@stormglass/contract';
import type { Witness } from '@stormglass/contract/lab';
import { valueText } from '@stormglass/contract/text/short-value';
import type { Key } from '@stormglass/core';
import { anomalyTitle, raceStory, type RaceStory, remedyText } from '@stormglass/lab/races';
import { type Recording, recordingOf, skewsBetween } from '@stormglass/lab/recorded';
import { listedRunAddress } from '../../base/address/addresses.ts';
import { inputsOfRun } from '../lab/open/run-inputs.ts';
import type { Sentence } from '../../base/text/event-sentence.ts';

export interface TracedRun {
  readonly status: InvocationStatus;
  readonly trace: InvocationTrace;
}

export interface Finding {
  readonly name: string;
  readonly story: RaceStory;
  readonly remedy: string;
  /** The run whose read missed a write of `writer`. One of the two is the opened run. */
  readonly reader: InvocationStatus;
  /** `undefined` if that write had no traced run, or the history has forgotten it. */
  readonly writer: InvocationStatus | undefined;
  readonly key: Key;
  /** The reader's write in a lost update. */
  readonly seq?: number | undefined;
}

/** Step with both runs, where it shows; `undefined` if the other run is unknown. */
export const sideBySideAddress = (
  { reader, writer, key }: Finding,
  more = {},
): string | undefined =>
  writer && listedRunAddress(reader, { t: 'live', key, with: writer.invocation, ...more });

const AFTERWARDS = 'After these commits';

function storyOf(
  { experiment, play }: Recording,
  runs: readonly TracedRun[],
  anomaly: 'writeSkew' | 'readSkew',
  witnesses: readonly Witness[],
) {
  const withInputs = experiment.runs.map((run, at) => {
    const status = runs[at]?.status;
    return status === undefined ? run : { ...run, arguments: inputsOfRun(status) };
  });
  const race = { anomaly, witnesses: [...witnesses] };
  return {
    name: anomalyTitle(race),
    remedy: remedyText(race),
    story: raceStory({ ...experiment, runs: withInputs }, anomaly, witnesses, play, {
      endsWhen: AFTERWARDS,
    }),
  };
}

const lastWriteOf = ({ events }: InvocationTrace, key: Key) =>
  committedWritesOf(events.filter(({ of }) => of === undefined))
    .get(key)
    ?.at(-1);

/** The run's last committed write of the key, after the read that it followed. */
function witnessesOf({ play }: Recording, { trace }: TracedRun, key: Key): Witness[] {
  const { read, event } = lastWriteOf(trace, key) ?? {};
  return [read?.seq, event?.seq].flatMap((seq) =>
    play.accesses
      .filter(
        (access) =>
          access.run === trace.invocation && play.records[(access.seq ?? 0) - 1]?.seq === seq,
      )
      .map((access) => ({ label: '', key, value: access.value, access, anomaly: 'writeSkew' })),
  );
}

const stateOf = ({ key, value }: Witness) => ({ key: `${key} = ${valueText(value)}` });

/** For a write that is not an update itself: it read nothing, deleted the key, or has no trace. */
function oneSidedTitle(run: TracedRun, own: readonly Witness[], missed?: Witness): Sentence {
  const [read, write] = own;
  const name = run.status.dag ?? run.status.function ?? '';
  if (read === undefined || write === undefined) return [`${name} misses a write.`];
  const head = [`${name} reads `, stateOf(read), ' and writes ', stateOf(write)];
  if (missed === undefined) return [...head, ', without having seen a newer write.'];
  return missed.access?.operation === 'delete'
    ? [...head, ', without having seen that another run deleted the key.']
    : [...head, ', without having seen another run’s ', stateOf(missed), '.'];
}

export function lostUpdateOf(run: TracedRun, key: Key, other: TracedRun | undefined): Finding {
  const runs = other === undefined ? [run] : [other, run];
  const recording = recordingOf(runs.map(({ trace }) => trace));
  const own = witnessesOf(recording, run, key);
  const others = other === undefined ? [] : witnessesOf(recording, other, key);
  const narrated = storyOf(recording, runs, 'writeSkew', [...others, ...own]);
  const isMutual = others.length === 2 && others[1]?.access?.operation === 'put';
  const title = isMutual ? narrated.story.title : oneSidedTitle(run, own, others.at(-1));
  const story = { ...narrated.story, title };
  return {
    ...narrated,
    name: 'Lost update',
    story,
    reader: run.status,
    writer: other?.status,
    key,
    seq: lastWriteOf(run.trace, key)?.event?.seq,
  };
}

/** `undefined` if the two runs are too long to be compared. */
export function skewsOf(run: TracedRun, other: TracedRun): readonly Finding[] | undefined {
  return skewsBetween(run.trace, other.trace)?.flatMap(({ anomaly, witnesses, recording }) => {
    const own = ({ access }: Witness): boolean => access?.run === run.trace.invocation;
    // The witnesses are a read and a write of each run, or else two writes and then two reads.
    const isFirst = witnesses.slice(0, 1).every(own);
    const missed = witnesses[anomaly === 'writeSkew' && isFirst ? 3 : 1];
    if (missed?.key === undefined) return [];
    const [reader, writer] = own(missed) ? [other, run] : [run, other];
    const narrated = storyOf(recording, [run, other], anomaly, witnesses);
    return { ...narrated, reader: reader.status, writer: writer.status, key: missed.key };
  });
}
