/**
 * The JSON text of a `KeyState`. Values are spliced in as the text they are stored as.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  type Capsule,
  clockOfWrite,
  etagOf,
  type Key,
  siblingsOf,
  valueOf,
  versionOf,
} from '@stormglass/core';

const withField = (fields: object, name: string, text: string): string =>
  `${JSON.stringify(fields).slice(0, -1)},"${name}":${text}}`;

/** @param text the result of `valueOf`, if the caller has it */
export function keyStateText(key: Key, capsule: Capsule, text = valueOf(capsule)): string {
  const { kind } = capsule;
  const head = { key, etag: etagOf(capsule), kind, version: toVersionVector(versionOf(capsule)) };
  if (kind !== 'register') return withField(head, 'value', text ?? 'null');
  const siblings = siblingsOf(capsule).map((write) => {
    const { writer, timestamp, value } = write;
    const version = toVersionVector(clockOfWrite(write));
    return withField({ writer, timestamp, version }, 'value', value ?? 'null');
  });
  return withField(head, 'siblings', `[${siblings.join(',')}]`);
}
