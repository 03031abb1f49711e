/**
 * The reasons why a trigger that is saved may not run as meant.
 */
import { functionForms, hasDefault, type PlannedNode } from '@stormglass/core';
import type { Trigger } from '../tables/trigger-record.ts';
import type { OpenPorts } from './open-ports.ts';

/** Parameters with these names are most likely those of another platform's signature. */
const OF_PLATFORMS: ReadonlySet<string> = new Set(['context', 'req', 'callback', 'params']);

/** Says which forms exist, if the target needs a port that no caller is likely to fill. */
function formWarningOf({ ports }: OpenPorts): string | undefined {
  const port = ports.find(
    ({ name, required, fixed }) => required && !fixed && OF_PLATFORMS.has(name),
  );
  return (
    port &&
    `${port.node} needs a value for its port ${port.name}, and does not run without one. If it was written for ` +
      `another platform, name its "form". The forms are ${functionForms.join(', ')}.`
  );
}

const ASKS_FOR_KEY = /\bauthLevel\s*:\s*['"`](function|admin)\b/u;

/** For an endpoint that anybody may call: says so if Azure would have asked for a key. */
function authLevelWarningOf({ ports }: OpenPorts): string | undefined {
  for (const { node, eventOf: own } of ports) {
    const texts = own?.runsAs === 'azure' ? [own.source, ...Object.values(own.files ?? {})] : [];
    const level = texts.map((text) => ASKS_FOR_KEY.exec(text)?.[1]).find(Boolean);
    if (level !== undefined)
      return `${node} has the authLevel ${level}, which has no effect here: with "auth": "none" anybody may call it. Set "auth": "api-key".`;
  }
  return undefined;
}

/**
 * Whether the DAG itself gives this port its value or its time, also inside a sub-DAG. A default of `null`
 * only makes a port optional.
 * @param seen the inner nodes that were asked about this port, since many nodes may run one sub-DAG
 */
function isSetByDag(planned: PlannedNode, port: string, seen = new Set<PlannedNode>()): boolean {
  if (seen.has(planned)) return false;
  seen.add(planned);
  const { node, subDag } = planned;
  if (node.wait !== undefined && port === 'until') return true;
  if (hasDefault(node, port) && node.arguments?.[port] !== null) return true;
  return (subDag?.ports ?? []).some((one) => {
    const inner = one.name === port ? subDag?.plan.get(one.node) : undefined;
    return inner !== undefined && isSetByDag(inner, port, seen);
  });
}

/** For an endpoint that anybody may call: names the values of the DAG that a request can replace. */
function overrideWarningOf({ ports }: OpenPorts, path: string): string | undefined {
  const isOfPath = (name: string): boolean =>
    path.includes(`{${name}}`) || path.includes(`{${name}+}`);
  const open = ports.filter(
    ({ planned, name, fixed, eventOf }) =>
      fixed === undefined &&
      eventOf === undefined &&
      name !== 'request' &&
      !isOfPath(name) &&
      isSetByDag(planned, name),
  );
  const [first] = open;
  if (first === undefined) return undefined;
  const names = open.slice(0, 5).map(({ node, name }) => `${name} of ${node}`);
  const more = open.length > names.length ? ` and ${open.length - names.length} more` : '';
  const ofUntil = open.some(({ name }) => name === 'until') ? " A wait's until takes null." : '';
  return (
    `Any caller can set ${names.join(', ')}${more}, as with ?${first.name}=… in the address. ` +
    `If the caller must not choose a value, fix it in the trigger's "arguments".${ofUntil}`
  );
}

/** A glob, a parameter as in Firestore, a regular expression, or SQL's LIKE. */
const PATTERN = /\.?\*|\{\w+(?:=\*+)?\}|^\^|[$%?]$/u;

function patternWarningOf(prefix: string): string | undefined {
  const found = PATTERN.exec(prefix);
  if (found === null) return undefined;
  const plain = prefix.replace(/^\^/u, '').split(PATTERN)[0];
  return (
    `The prefix ${JSON.stringify(prefix)} is no pattern: only keys that begin with these very characters start a run. ` +
    `To watch all keys that begin with ${JSON.stringify(plain)}, use that as the prefix.`
  );
}

const MEMBERS_OF_CHANGE: ReadonlySet<string> = new Set(['key', 'value', 'by', 'cause', 'before']);

/** By the port that a kind of trigger fills: what starts its runs, and what the port gets. */
const FILLED = {
  change: ['change', '{key, value, by}'],
  scheduledAt: ['due time', 'the due time'],
  failure: ['failure', '{invocation, error, group, count, url}'],
} as const;

/** @param filled the only port that the trigger has a value for, beside a handler's event */
function portWarningOf({ ports }: OpenPorts, filled: keyof typeof FILLED): string | undefined {
  const isChange = filled === 'change';
  const isFilled = ({ name, eventOf }: OpenPorts['ports'][number]): boolean =>
    name === filled || eventOf !== undefined;
  const missesChange = isChange && !ports.some(isFilled);
  const empty = ports.filter(
    (port) =>
      port.fixed === undefined &&
      !isFilled(port) &&
      (port.required || (missesChange && MEMBERS_OF_CHANGE.has(port.name))),
  );
  if (empty.length === 0) return undefined;
  const names = empty.slice(0, 5).map(({ node, name }) => `${name} of ${node}`);
  const [cause, gets] = FILLED[filled];
  return (
    `No ${cause} fills the ${empty.length > 1 ? 'ports' : 'port'} ${names.join(', ')}` +
    `${empty.some(({ required }) => required) ? ', so each run fails' : ''}. ` +
    `A port called ${filled} gets ${gets}; others need a default, or the trigger's "arguments".`
  );
}

/**
 * A line for each reason.
 * @param open `undefined` if the target no longer fits its functions
 */
export function warningOf(
  { http, key, schedule, failure }: Trigger,
  open: OpenPorts | undefined,
): string | undefined {
  const lines = [
    key && patternWarningOf(key.prefix),
    open && formWarningOf(open),
    open && (key ?? schedule) && portWarningOf(open, key ? 'change' : 'scheduledAt'),
    open && failure && portWarningOf(open, 'failure'),
    open && http?.auth === 'none' ? authLevelWarningOf(open) : undefined,
    open && http?.auth === 'none' ? overrideWarningOf(open, http.path) : undefined,
  ].filter((line) => line !== undefined);
  return lines.length > 0 ? lines.join('\n') : undefined;
}
