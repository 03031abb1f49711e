/** How a node ended in a run, in words, and the place at which it threw. Pure. */
import { topNodeOf } from '@stormglass/core';
import stripAnsi from 'strip-ansi';
import { causesText } from '../../base/text/causes-text.ts';
import { runFailureOf } from '../../base/text/run-failure.ts';
import type { SourceProblem } from '../editor/source-problem.ts';
import type { NodeOfRun } from './load-run.ts';

export interface Outcome {
  /** `value` has JSON text, which may be truncated. The others have a sentence. */
  readonly kind: 'value' | 'error' | 'held' | 'none';
  readonly text: string;
  readonly thrown?: SourceProblem | undefined;
}

export function outcomeOf({ record, node, ran }: Omit<NodeOfRun, 'requests'>): Outcome {
  if (record.error?.type === 'request-held' && ran?.status !== 'succeeded')
    return { kind: 'held', text: 'It stopped at a request that was not sent.' };
  const failure = runFailureOf(undefined, record, new Map());
  const isAlone = record.dag === undefined;
  const own = isAlone || topNodeOf(failure?.node ?? '') === node ? failure : undefined;
  const error = own?.thrown ?? ran?.error;
  if (error !== undefined) {
    const { file, line, column = 1 } = error;
    const message = stripAnsi(`${error.name}: ${error.message}`);
    const place = [file, line && `line ${line}`].filter(Boolean).join(', ');
    const text = [place === '' ? message : `${message} (${place})`, causesText(error)];
    const thrown = line === undefined || file !== undefined ? undefined : { message, line, column };
    return { kind: 'error', text: text.filter(Boolean).join('\n'), thrown };
  }
  if (own !== undefined) return { kind: 'error', text: own.detail };
  if (isAlone && record.status === 'succeeded')
    return { kind: 'value', text: JSON.stringify(record.result) ?? 'nothing' };
  if (ran?.status === 'succeeded') return { kind: 'value', text: ran.result ?? 'nothing' };
  if (record.status === 'running') return { kind: 'none', text: 'The run has not ended yet.' };
  return { kind: 'none', text: `That run has no result of ${node}.` };
}
