/** One-line texts about a run: its input, output and id. Pure. */
import { argumentsLine, type InvocationStatus } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { countText, durationText } from './format-amount.ts';
import { failureHeadline, runFailureOf } from './run-failure.ts';

const LINE_LENGTH_MAX = 300;

const truncate = (text: string): string =>
  text.length > LINE_LENGTH_MAX ? `${text.slice(0, LINE_LENGTH_MAX)}…` : text;

export function inputText(run: InvocationStatus): string {
  if (run.argumentsPreview !== undefined) return `${run.argumentsPreview}…`;
  return truncate(argumentsLine(run.arguments ?? {}, run.dag === undefined ? 'function' : 'dag'));
}

export function outputText(run: InvocationStatus): string {
  const failure = runFailureOf(undefined, run, new Map());
  if (failure?.thrown !== undefined) return truncate(failureHeadline(failure));
  if (run.error !== undefined) return truncate(run.error.detail);
  if (run.resultPreview !== undefined) return `${run.resultPreview}…`;
  return truncate(JSON.stringify(run.results ?? run.result) ?? '');
}

/** Abbreviates a run's id to its end, where ids of the same moment differ. */
/** A run's duration without its waits, which are no latency. `undefined` until it has ended. */
export const workText = ({ durationMs, waitedMs = 0 }: InvocationStatus): string | undefined =>
  durationMs === undefined ? undefined : durationText(Math.round((durationMs - waitedMs) * 1_000));

export const shortId = (invocation: InvocationId): string =>
  invocation.length <= 10 ? invocation : `…${invocation.slice(-8)}`;

export const behindText = (count: number): string =>
  `${countText(count, 'version')} behind: show changes`;

/** The marks that mean harm, the worse first, with their keys. */
export function anomaliesOf({ marks }: Pick<InvocationStatus, 'marks'>) {
  const names = [
    ['lost-update', 'lost update'],
    ['write-skew', 'write skew'],
  ] as const;
  return names.flatMap(([mark, name]) => {
    const keys = (marks?.[mark] ?? []).map(({ key }) => key);
    return keys.length === 0 ? [] : { mark, name, keys };
  });
}
