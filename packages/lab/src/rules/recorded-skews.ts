/**
 * Write skew and read skew between two recorded runs, by the rules of the Lab.
 */
import { coversVersion, type InvocationTrace } from '@stormglass/contract';
import type { Witness } from '@stormglass/contract/lab';
import { anomalies } from './anomalies.ts';
import { type Recording, recordingOf } from './recorded-play.ts';

export { type Recording, recordingOf };

export interface RecordedSkew {
  readonly anomaly: 'writeSkew' | 'readSkew';
  readonly witnesses: readonly Witness[];
  readonly recording: Recording;
}

/** The rules compare all pairs of accesses. */
const STEPS_MAX = 200;

/** For each skew, the places among its witnesses of a read and of the write that it missed. */
const MISSES = {
  writeSkew: [
    [0, 3],
    [2, 1],
  ],
  readSkew: [[3, 1]],
} as const;

/** `undefined` if the runs have too many accesses to be compared. */
export function skewsBetween(
  a: InvocationTrace,
  b: InvocationTrace,
): readonly RecordedSkew[] | undefined {
  const count = [...a.events, ...b.events].filter(
    ({ kind }) => kind === 'cache.read' || kind === 'cache.write',
  ).length;
  if (count > STEPS_MAX) return undefined;
  const recording = recordingOf([a, b]);
  return (['writeSkew', 'readSkew'] as const).flatMap((anomaly) => {
    const found = anomalies[anomaly](recording.interleaving)?.witnesses;
    if (found === undefined) return [];
    const versionAt = (place: number) =>
      recording.play.accesses.find(({ step }) => step === found[place]?.access?.step)?.version;
    // A real commit takes time, and can be read before its event. So the versions must confirm the order.
    const isConfirmed = MISSES[anomaly].every(([read, write]) => {
      const [seen, written = {}] = [versionAt(read), versionAt(write)];
      return seen === undefined || !coversVersion(seen, written);
    });
    const witnesses = found.map((witness) => ({ ...witness, anomaly }));
    return isConfirmed ? [{ anomaly, witnesses, recording }] : [];
  });
}
