/** One-line texts about a run: its input, output and id. Pure. */
import type { InvocationStatus } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import { countText } from './format-amount.ts';
import { failureHeadline, runFailureOf } from './run-failure.ts';

const LINE_LENGTH_MAX = 300;

const truncate = (text: string): string =>
  text.length > LINE_LENGTH_MAX ? `${text.slice(0, LINE_LENGTH_MAX)}…` : text;

const pairsOf = (values: unknown): readonly string[] =>
  Object.entries(values ?? {}).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);

/** `user: 7, city: "Oslo"`. An argument that several nodes share appears once. */
export function inputText(run: InvocationStatus): string {
  if (run.argumentsPreview !== undefined) return `${run.argumentsPreview}…`;
  const ofNodes = run.dag === undefined ? [run.arguments] : Object.values(run.arguments ?? {});
  return truncate([...new Set(ofNodes.flatMap(pairsOf))].join(', '));
}

export function outputText(run: InvocationStatus): string {
  const failure = runFailureOf(undefined, run, new Map());
  if (failure?.thrown !== undefined) return truncate(failureHeadline(failure));
  if (run.error !== undefined) return truncate(run.error.detail);
  if (run.resultPreview !== undefined) return `${run.resultPreview}…`;
  return truncate(JSON.stringify(run.results ?? run.result) ?? '');
}

/** The server searches JSON text; people type `user: 7`, as the rows show it. */
export function inputFilterOf(typed: string): string {
  const [, name, value = ''] = /^(\w+): +(.*)$/u.exec(typed) ?? [];
  if (name === undefined) return typed;
  const isJson = /^(?:["[{].*|-?[\d.]*,?|true|false|null)$/u.test(value);
  return `"${name}":${isJson ? '' : '"'}${value}`;
}

/** Abbreviates a run's id to its end, where ids of the same moment differ. */
export const shortId = (invocation: InvocationId): string =>
  invocation.length <= 10 ? invocation : `…${invocation.slice(-8)}`;

export const behindText = (count: number): string =>
  `${countText(count, 'version')} behind: show changes`;
