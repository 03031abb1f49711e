/**
 * A run's record and events as they leave the history. A stored one has its credentials encrypted for a
 * retry, or else as they came.
 */
import {
  CREDENTIALS_PER_RUN_MAX,
  credentialsIn,
  Mask,
  maskCredentials,
  mayHaveCredential,
  spelledCredentials,
} from '@stormglass/core';
import type { RunRecord } from './run-record.ts';

/** Masks the credentials of a run's arguments under other names. */
export function maskOfArguments(args: string, isByNode: boolean): Mask {
  const values = credentialsIn(args, { isByNode });
  return new Mask(spelledCredentials([...new Set(values)].slice(0, CREDENTIALS_PER_RUN_MAX)));
}

export function shownRun(run: RunRecord): RunRecord {
  const { arguments: args, output, outputField, program } = run;
  if (!mayHaveCredential(args) && !output.some(mayHaveCredential)) return run;
  const mask = maskOfArguments(args, program.kind === 'dag');
  const shown = (json: string, isByNode: boolean): string =>
    mask.inJson(maskCredentials(json, { isByNode }));
  return {
    ...run,
    arguments: shown(args, program.kind === 'dag'),
    output: output.length === 0 ? output : [shown(output.join(''), outputField === 'results')],
  };
}

/** The fields of events that have names or ids, and no values. */
const OF_NAMES = /^(?:kind|key|keys|prefix|node|from|to|function|dag|status|type|invocation)$/u;

/**
 * An event, or another part of a trace, as JSON text.
 * @param mask from {@link maskOfArguments}
 */
export function shownEvent(event: object, mask: Mask): string {
  const args = 'arguments' in event ? event.arguments : undefined;
  return JSON.stringify(event, function (this: unknown, field: string, value: unknown): unknown {
    if (field === 'question' && value !== undefined)
      return JSON.parse(mask.inJson(maskCredentials(JSON.stringify(value))));
    const isArgument = this === args;
    if (typeof value !== 'string' || (!isArgument && OF_NAMES.test(field))) return value;
    return mask.inText(maskCredentials(value, { name: isArgument ? field : undefined }), true);
  });
}
