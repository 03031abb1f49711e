/** Resolves a play to the scenes and the sentence that the Lab shows. Pure. */
import { keyThreadsOf, type Moment, type Timeline } from '@stormglass/contract';
import { type LabStep, MAIN_RUN, type PlayResult } from '@stormglass/contract/lab';
import { leadOf, momentAt, pairOf, rankedKeys, type Scene } from '../../../inspect/step/scene.ts';
import { pairSentence, stepSentence } from '../../../inspect/step/step-sentence.ts';
import type { Sentence } from '../../../base/text/event-sentence.ts';
import { capital } from '../../../base/text/phrases.ts';
import {
  actingRun,
  defaultRun,
  leadOfLastStep,
  ruledOfLastStep,
  stepOfSeq,
  timelineOfRun,
} from './play-timeline.ts';
import { withLetter } from './actors.ts';
import { moveSentence } from './tray-entries.ts';
import type { Played } from './use-played.ts';
import { hasDecidingLine } from '../../../inspect/step/session/session-at.ts';

/** The events, by `seq`, that the user has picked within a step or for a comparison. */
export interface Selection {
  readonly t?: number | undefined;
  readonly a?: number | undefined;
  readonly b?: number | undefined;
}

function keysOf({ experiment, play, wholePlay }: Played): string[] {
  return [
    ...new Set([
      ...experiment.writes.map(({ key }) => key),
      ...rankedKeys(timelineOfRun(wholePlay, MAIN_RUN)),
      ...play.choices.flatMap(({ move }) => ('keys' in move ? move.keys : [])),
      ...[...wholePlay.accesses, ...wholePlay.keys].map(({ key }) => key),
    ]),
  ];
}

/** The picture shows the preferred key, unless the last step that had keys had others. */
function keyOfLastStep(
  { steps, accesses, records }: PlayResult,
  preferred: string | undefined,
): string | undefined {
  const keysOfStep = (
    { move: made, recordsFrom, recordsTo }: LabStep,
    at: number,
  ): readonly string[] => {
    const move = 'message' in made ? made.message : made;
    if (move.kind !== 'node') return 'keys' in move ? move.keys : 'key' in move ? [move.key] : [];
    const merged = records
      .slice(recordsFrom, recordsTo)
      .filter((record) => record.kind === 'storage.merged');
    return [...accesses.filter(({ step }) => step === at + 1), ...merged].map(({ key }) => key);
  };
  const at = steps.findLastIndex((step, index) => keysOfStep(step, index).length > 0);
  const keys = steps[at] ? keysOfStep(steps[at], at) : [];
  return keys.find((key) => key === preferred) ?? keys[0] ?? preferred;
}

function lastStepSentence(play: PlayResult, described: Sentence | undefined): Sentence {
  const last = play.steps.at(-1);
  if (last === undefined) return described ?? [];
  const { status, reason } = last;
  const move = withLetter(play, last.move);
  if (status === 'skipped') return ['Does not happen: ', ...moveSentence(move)];
  if (move.kind === 'signal') return [...moveSentence(move), ...(reason ? [`. ${reason}`] : [])];
  const isOutside = move.kind === 'write' || move.kind === 'erase';
  if (described !== undefined && !isOutside && move.kind !== 'resume') return described;
  return moveSentence(move).map((part) =>
    typeof part === 'string' && (isOutside || move.kind === 'wait') ? capital(part) : part,
  );
}

/** `undefined` if the run has no event. */
export function playSceneOf(
  played: Played,
  chosenRun: string | undefined,
  selection: Selection,
  pickedKey: string | undefined,
) {
  const { experiment, play } = played;
  const run =
    play.runs.find(({ name, status }) => name === chosenRun && status !== 'planned')?.name ??
    defaultRun(play);
  const timeline = timelineOfRun(play, run);
  const last = timeline.steps.at(-1);
  if (last === undefined) return undefined;
  const keys = keysOf(played);
  const followed = pickedKey ?? keyOfLastStep(play, experiment.view.key) ?? keys[0];
  const picked = momentAt(timeline, selection.t);
  const anchor = momentAt(timeline, selection.a);
  const pair = pairOf(timeline, anchor, momentAt(timeline, selection.b));
  const sceneAt = (within: Timeline, head: Moment): Scene => ({
    timeline: within,
    head,
    followed,
    anchor,
    pair,
    threads: keyThreadsOf(within, followed),
    numberOf: (step) => stepOfSeq(play, within.steps[step]?.[0].record.seq ?? 0),
  });
  const scene = sceneAt(timeline, picked ?? leadOf(timeline, last, followed));
  const actor = actingRun(play) ?? run;
  const actorTimeline = timelineOfRun(play, actor);
  const lead =
    momentAt(actorTimeline, selection.t) ?? leadOfLastStep(play, actorTimeline, followed);
  const ruled =
    lead && hasDecidingLine(actorTimeline, lead)
      ? lead
      : ruledOfLastStep(play, actorTimeline, followed);
  const described = lead && stepSentence(actorTimeline, lead, followed);
  return {
    run,
    keys,
    /** The shown run at the line. */
    scene,
    /** The event that the headline describes, within its own run. Absent if the step has no event. */
    leadScene: lead && sceneAt(actorTimeline, lead),
    /** The event of the step that a line of the read rule has decided, if it has one. */
    ruledScene: ruled && sceneAt(actorTimeline, ruled),
    sentence: pair === undefined ? lastStepSentence(play, described) : pairSentence(pair),
  };
}

export type PlayScene = NonNullable<ReturnType<typeof playSceneOf>>;
