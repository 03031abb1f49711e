/** The outcome of one finished order at a level, in the few words of the strip. Pure. */
import {
  conclusionOf,
  isKeptAttempt,
  type PlayResult,
  type SearchResult,
  type Verdict,
  verdictText,
} from '@stormglass/contract/lab';
import { isLostUpdate } from '@stormglass/lab/races';
import type { LevelOutcome } from '../../../base/step-picture/LevelStrip.tsx';
import { letterOf } from '../play/actors.ts';
import { timelineOfRun } from '../play/play-timeline.ts';

export interface Replay {
  readonly play: PlayResult;
  readonly verdict: Verdict;
}

/** An anomaly's words in the strip, and its name on a track. */
const anomalyWords: Readonly<Record<string, readonly [string, string]>> = {
  lostUpdate: ['loses an update', 'lost update'],
  writeSkew: ['has write skew', 'write skew'],
  lostWrite: ['loses a write', 'lost write'],
  olderRead: ['a key goes back', 'older than before'],
  missedCause: ['misses a cause', 'cause missed'],
  unequalRead: ['two reads differ', 'not as before'],
  unequalReread: ['two reads differ', 'not as before'],
  readSkew: ['has read skew', 'read skew'],
};

export const anomalyOf = ({ witnesses }: Verdict): string | undefined =>
  witnesses.find(({ anomaly }) => anomaly !== undefined)?.anomaly;

export function breachOf(verdict: Verdict): readonly [outcome: string, name: string] {
  const anomaly = anomalyOf(verdict);
  const name = anomaly === 'writeSkew' && isLostUpdate(verdict) ? 'lostUpdate' : anomaly;
  return anomalyWords[name ?? ''] ?? ['breaks the rule', 'rule broken'];
}

/** Only a judged search of every order of single accesses shows that a level prevents something. */
const isProof = (result: SearchResult | undefined): result is SearchResult =>
  result !== undefined &&
  conclusionOf(result) === 'holds' &&
  result.grain === 'access' &&
  result.missingKeys.length === 0 &&
  result.blindSpots === undefined;

const hasStaleRead = (play: PlayResult): boolean =>
  play.runs.some(
    (run) =>
      run.status === 'succeeded' &&
      play.accesses.some(
        (access) =>
          access.run === run.name &&
          isKeptAttempt(run, access) &&
          timelineOfRun(play, run.name).bySeq.get(access.seq ?? 0)?.isStale,
      ),
  );

/** @param searched the search at this level for what the order breaks at another */
export function outcomeOf(
  { play, verdict }: Replay,
  hasRule: boolean,
  searched: SearchResult | undefined,
): LevelOutcome {
  const title = verdictText(verdict);
  if (verdict.status === 'broken') return { text: breachOf(verdict)[0], tone: 'bad', title };
  const failed = play.runs.find(({ status }) => status === 'failed');
  if (failed !== undefined)
    return { text: `${letterOf(play, failed.name)} fails`, title: failed.error?.detail };
  if (verdict.status !== 'holds' || !play.isOver) return { text: 'not judged', title };
  const restarted = play.runs.find(
    ({ attempts, checkpoints = [] }) => Math.max(attempts, ...checkpoints) > 1,
  );
  const restart = restarted && `${letterOf(play, restarted.name)} starts again`;
  if (isProof(searched))
    return {
      text: 'prevents it',
      tone: 'good',
      title: `${restart ? `${restart}. ` : ''}The search has tried every order at this level.`,
    };
  if (verdict.blindSpots !== undefined) return { text: restart ?? 'not all judged', title };
  // After a crash the second attempt is no merit of the level.
  const hasCrash = play.steps.some(({ move }) => move.kind === 'crash');
  if (restart !== undefined && !hasCrash) return { text: restart, tone: 'good', title };
  if (hasRule)
    return {
      text: 'the rule holds',
      tone: verdict.missingKeys?.length ? undefined : 'good',
      title,
    };
  return hasStaleRead(play)
    ? {
        text: 'a stale read',
        tone: 'warn',
        title: 'A read lacks a write that the store had. No anomaly follows from it.',
      }
    : { text: 'no anomaly', tone: 'good', title: 'In this order. Another order may have one.' };
}
