/**
 * The ports of a trigger's target, each with the trigger's own value, or closed to the endpoint's caller.
 */
import { type Result, succeed, type TriggerSettings } from '@stormglass/core';
import type { Argument } from '@stormglass/runtime';
import type { Lookup } from '../catalog/invoked-names.ts';
import type { Definition, DefinitionKind } from '../protocol/program.ts';
import { isRecord, isReference } from '../service/json-values.ts';
import { withClosedPorts } from './closed-ports.ts';
import { type OpenPorts, openPortsOf } from './open-ports.ts';

/** Keyed by `node parameter`. For a function the node is empty, because a rename would change it. */
export type FixedArguments = ReadonlyMap<string, Argument>;

const membersOf = (value: unknown): [string, unknown][] =>
  isRecord(value) ? Object.entries(value) : [];

export function fixedArgumentsOf(kind: DefinitionKind, args: unknown): FixedArguments {
  const byNode = kind === 'dag' ? membersOf(args) : [['', args] as const];
  return new Map(
    byNode.flatMap(([node, parameters]) =>
      membersOf(parameters).map(([name, value]): [string, Argument] => [
        `${node} ${name}`,
        isReference(value) ? { ref: String(value.$ref) } : { value: JSON.stringify(value) },
      ]),
    ),
  );
}

/** Fixed arguments for parameters that the target no longer has are left out. */
export function portsOfTrigger(
  trigger: TriggerSettings & { readonly http?: { readonly path: string } | undefined },
  target: Definition,
  fixed: FixedArguments,
  find: Lookup,
): Result<OpenPorts> {
  const isDag = 'nodes' in target;
  const all = openPortsOf(
    find,
    isDag ? { kind: 'dag', dag: target } : { kind: 'function', name: target.name },
    fixed.size === 0 ? undefined : (node, name) => fixed.get(`${isDag ? node : ''} ${name}`),
  );
  return all.ok && trigger.http !== undefined
    ? succeed(withClosedPorts(all.value, trigger.http.path, trigger.open))
    : all;
}
