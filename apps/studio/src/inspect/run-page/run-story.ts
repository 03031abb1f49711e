/** The sentences and large fields at the top of a run's page. Pure. */
import {
  type AnswerableWait,
  type EndedWait,
  type HeldBy,
  type InvocationEffects,
  type InvocationProgram,
  type InvocationStatus,
  parseBeginning,
} from '@stormglass/contract';
import { describeLimit, parseJsonText } from '@stormglass/core';
import { oneValueOf } from '../../base/run/marks/one-value.ts';
import { writeCountsOf } from '../../base/text/effect-texts.ts';
import { countText } from '../../base/text/format-amount.ts';
import { knownFieldsOf } from '../../base/text/run-label.ts';
import { valueWithin } from '../../base/text/short-value.ts';
import { timeText } from '../../base/text/time-text.ts';
import { consequenceText } from '../../base/text/wait-texts.ts';

const FIELDS_MAX = 6;
const FIELD_LENGTH_MAX = 40;

const isPlain = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number';

function fieldText(value: unknown): string {
  const parts: unknown[] = Array.isArray(value) && value.length > 0 ? value : [value];
  const text = parts.every(isPlain) ? parts.join(', ') : '';
  if (text !== '' && text.length <= FIELD_LENGTH_MAX) return text;
  const json = JSON.stringify(value) ?? '';
  const whole = valueWithin(json, FIELD_LENGTH_MAX + 1);
  if (whole.length <= FIELD_LENGTH_MAX) return whole;
  const shown = oneValueOf(json, { room: FIELD_LENGTH_MAX });
  return shown.more === undefined ? shown.text : `${shown.text} and ${shown.more}`;
}

export function fieldsOf(run: InvocationStatus) {
  const fields = knownFieldsOf(run, run.waits?.length === 1 ? run.waits[0]?.question : undefined);
  return fields.slice(0, FIELDS_MAX).map(([name, value]) => ({ name, text: fieldText(value) }));
}

const membersOf = (preview: string | null | undefined): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(Object(preview?.startsWith('{') ? parseBeginning(preview) : undefined)).map(
      ([name, value]) => [name, fieldText(value)],
    ),
  );

/**
 * The fields that a write has changed in an object. `undefined` if its previews, which may be cut, show none.
 */
export function changedFieldsOf(
  before: string | null | undefined,
  after: string | null | undefined,
) {
  const [had, has] = [membersOf(before), membersOf(after)];
  const isWhole = (preview: typeof before) => preview === null || parseJsonText(preview ?? '').ok;
  const changed = [...new Set([...has.keys(), ...had.keys()])]
    .filter((name) => had.get(name) !== has.get(name))
    // A field that a cut preview lacks may still be there.
    .filter(
      (name) =>
        (had.has(name) || had.size === 0 || isWhole(before)) && (has.has(name) || isWhole(after)),
    )
    .map((name) => ({ name, was: had.get(name), is: has.get(name) ?? 'none' }));
  return has.size === 0 || changed.length === 0 ? undefined : changed;
}

/** For a run that has failed or was cancelled. */
export function writesSentence(effects: InvocationEffects): { lead: string; rest: string } {
  const { committed, dropped } = writeCountsOf(effects);
  const stay = `${countText(committed, 'write')} ${committed === 1 ? 'stays' : 'stay'} committed`;
  if (effects.unknown.writes !== undefined)
    return {
      lead: committed === 0 ? 'It is unknown what stays committed' : `At least ${stay}`,
      rest: '',
    };
  const count = committed === 0 ? countText(dropped, 'write') : dropped.toLocaleString('en');
  return {
    lead: committed === 0 ? 'No write is committed' : stay,
    rest: dropped === 0 ? '' : `, and ${count} ${dropped === 1 ? 'was' : 'were'} dropped`,
  };
}

/** The limits are those of the newest version, so the run's own version has them only if it is that. */
export function heldSentence(
  run: InvocationStatus,
  { limit: index, key }: HeldBy,
  { dag, functions }: InvocationProgram,
): string {
  const limit = run.behind === 0 ? (dag ?? functions[0])?.limits?.[index] : undefined;
  const name = run.dag ?? run.function;
  const rule = limit
    ? `${name} allows ${describeLimit(limit)}`
    : `Limit ${index + 1} of ${name} holds it`;
  return key === undefined ? `${rule}.` : `${rule}, and ${fieldText(key)} has reached that limit.`;
}

export function timeoutSentence({ until, onTimeout }: AnswerableWait, now: Date): string {
  const start = `If nobody answers by ${timeText(until, now)}`;
  if (onTimeout.outcome !== undefined)
    return `${start}, it ${onTimeout.outcome === 'fails' ? 'fails' : 'times out'}. ${consequenceText(onTimeout)}`.trim();
  return `${start}, its result is null. ${consequenceText(onTimeout)}`;
}

/** `approve got Yes by its link at 16:22` */
export function endedWaitText(
  { node, by, actor, caller, at, answer, result }: EndedWait,
  now: Date,
): string {
  const time = at === undefined ? '' : ` at ${timeText(at, now)}`;
  const when = actor === undefined ? time : ` (${actor})${time}`;
  if (by === 'timeout') return `${node} timed out${when}`;
  if (by === 'cancellation') return `${node} was cancelled${when}`;
  const way = by === 'link' ? ' by its link' : caller === undefined ? '' : ' from another run';
  const value =
    answer ?? (result === undefined ? 'an answer' : valueWithin(result, FIELD_LENGTH_MAX));
  return `${node} got ${value}${way}${when}`;
}

/** For a run that was moved: its segments with their versions. Each line names the functions that differ. */
export function versionLines(run: InvocationStatus, now: Date): readonly string[] {
  const { moves = [] } = run;
  const stages = [...moves, run];
  return stages.flatMap(({ dagVersion, functionVersions = {} }, at) => {
    const move = moves[at - 1];
    const [first, last] = [move?.segment ?? 1, (moves[at]?.segment ?? Infinity) - 1];
    if (last < first) return [];
    const differing = Object.entries(functionVersions).flatMap(([name, version]) =>
      stages.every((stage) => stage.functionVersions?.[name] === version)
        ? []
        : `${name} v${version}`,
    );
    const range = last === first ? `Segment ${first}` : `Segments ${first} to ${last}`;
    const moved = move && `moved ${timeText(move.at, now)}${move.actor ? ` by ${move.actor}` : ''}`;
    const facts = [`version ${dagVersion}`, ...differing, moved ?? []].flat();
    return `${last === Infinity ? `From segment ${first}` : range}: ${facts.join(', ')}`;
  });
}
