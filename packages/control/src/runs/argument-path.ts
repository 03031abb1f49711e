/**
 * Reads the value that a setting names by a path into a run's arguments.
 */
import { ownMemberOf, valueAtSteps } from '@stormglass/core';
import type { ArgumentMap } from '@stormglass/runtime';
import type { DefinitionKind } from '../protocol/program.ts';

/** A reference is read only later, by the run, so its key is returned instead of its value. */
export type ValueAtPath =
  | { readonly value: unknown }
  | { readonly ref: string; readonly isInside: boolean };

/** Header names are case-insensitive. */
function memberOf(holder: unknown, name: string, outer: string | undefined): unknown {
  const isOfHeaders = outer === 'headers' && typeof holder === 'object' && holder !== null;
  const spellings = isOfHeaders ? Object.keys(holder) : [];
  const spelt = spellings.find((spelling) => spelling.toLowerCase() === name.toLowerCase());
  return ownMemberOf(holder, name) ?? ownMemberOf(holder, spelt ?? name);
}

export function argumentAt(path: string, kind: DefinitionKind, args: ArgumentMap): ValueAtPath {
  const steps = path.split('.');
  // A function's one node has the name that the function had when the run was accepted.
  const ports = kind === 'dag' ? args.get(steps.shift() ?? '') : args.values().next().value;
  const [, port = '', inner = ''] = /^([^.[]*)\.?(.*)$/su.exec(steps.join('.')) ?? [];
  const argument = ports?.get(port);
  if (argument === undefined) return { value: undefined };
  if ('ref' in argument) return { ref: argument.ref, isInside: inner !== '' };
  const below = inner === '' ? [] : inner.split('.');
  return { value: valueAtSteps(JSON.parse(argument.value), below, memberOf, port) };
}
