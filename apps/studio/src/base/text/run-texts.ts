/** One-line texts about a run: its input, output and id. Pure. */
import {
  argumentsLine,
  type InputField,
  type InvocationStatus,
  requestFieldsIn,
} from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { countText, durationText } from './format-amount.ts';
import { failureHeadline, runFailureOf } from './run-failure.ts';

const LINE_LENGTH_MAX = 300;

const truncate = (text: string): string =>
  text.length > LINE_LENGTH_MAX ? `${text.slice(0, LINE_LENGTH_MAX)}…` : text;

/** `user: 7`. An endpoint's request is told by its fields. */
export function inputText(run: InvocationStatus): string {
  const kind = run.dag === undefined ? 'function' : 'dag';
  const line = (fields: readonly InputField[]) =>
    argumentsLine(Object.fromEntries(fields), 'function');
  if (run.argumentsPreview !== undefined)
    return `${run.inputFields?.length ? line(run.inputFields) : run.argumentsPreview}…`;
  const ofRequest = requestFieldsIn(run.arguments, kind);
  return truncate(ofRequest?.length ? line(ofRequest) : argumentsLine(run.arguments ?? {}, kind));
}

export function outputText(run: InvocationStatus): string {
  const failure = runFailureOf(undefined, run, new Map());
  if (failure?.thrown !== undefined) return truncate(failureHeadline(failure));
  if (run.error !== undefined) return truncate(run.error.detail);
  if (run.resultPreview !== undefined) return `${run.resultPreview}…`;
  return truncate(JSON.stringify(run.results ?? run.result) ?? '');
}

/** A run's duration without its waits, which are no latency. `undefined` until it has ended. */
export const workText = ({ durationMs, waitedMs = 0 }: InvocationStatus): string | undefined =>
  durationMs === undefined ? undefined : durationText(Math.round((durationMs - waitedMs) * 1_000));

/** Abbreviates a run's id to its end, where ids of the same moment differ. */
export const shortId = (invocation: InvocationId): string =>
  invocation.length <= 10 ? invocation : `…${invocation.slice(-8)}`;

export const behindText = (count: number): string =>
  `${countText(count, 'version')} behind: show changes`;

/** The marks that mean harm, the worse first, with their keys. */
export function anomaliesOf({ marks }: Pick<InvocationStatus, 'marks'>) {
  const names = [
    ['lost-update', 'lost update'],
    ['write-skew', 'write skew'],
    ['read-skew', 'read skew'],
  ] as const;
  return names.flatMap(([mark, name]) => {
    const keys = (marks?.[mark] ?? []).map(({ key }) => key);
    return keys.length === 0 ? [] : { mark, name, keys };
  });
}
