/**
 * Warns about reasons why a saved trigger may not behave as intended.
 */
import type { TriggerDetail } from '@stormglass/contract';
import {
  type DeclarationWarning,
  ineffective,
  isBlockPort,
  warningsOfPath,
  warningsOfPrefix,
  warningsOfUntil,
} from '@stormglass/core';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import type { Lookup } from '../catalog/invoked-names.ts';
import { warningsOfWatching } from '../catalog/setting-warnings.ts';
import { isAmbiguous, nameOfPort } from './closed-ports.ts';
import type { OpenPorts } from './open-ports.ts';
import { parseRequestPath } from './request-path.ts';
import { fixedArgumentsOf, portsOfTrigger } from './trigger-ports.ts';

type Body = Omit<TriggerDetail, 'name' | 'etag' | 'enabled'>;

/** The definitions of a space, as they are or as a bundle leaves them. */
export interface SpaceContext extends Lookup {
  readonly all: () => readonly (FunctionDraft | DagDraft)[];
}

const PORTS_NAMED_MAX = 20;

const ASKS_FOR_KEY = /\bauthLevel\s*:\s*['"`](function|admin)\b/u;

/** For a public endpoint: warns if Azure would have required a key. */
function authLevelWarningOf({ ports }: OpenPorts): DeclarationWarning | undefined {
  for (const { node, eventOf: own } of ports) {
    const texts = own?.runsAs === 'azure' ? [own.source, ...Object.values(own.files ?? {})] : [];
    const level = texts.map((text) => ASKS_FOR_KEY.exec(text)?.[1]).find(Boolean);
    if (level !== undefined)
      return ineffective(
        'ignored-auth-level',
        `${node} has the authLevel ${level}, which has no effect here: with "auth": "none" anybody may call it.`,
      );
  }
  return undefined;
}

const MEMBERS_OF_CHANGE: ReadonlySet<string> = new Set(['key', 'value', 'by', 'cause', 'before']);

/** By the port that a kind of trigger fills: what starts its runs, and what the port gets. */
const FILLED = {
  change: ['change', '{key, value, by}'],
  scheduledAt: ['due time', 'the due time'],
  failure: ['failure', '{invocation, status, error, group, count, url}'],
} as const;

/** @param filled the only port that the trigger has a value for, beside a handler's event */
function portWarningOf(
  { ports }: OpenPorts,
  filled: keyof typeof FILLED,
): DeclarationWarning | undefined {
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
  const fails = empty.some(({ required }) => required);
  const finding =
    `No ${cause} fills the ${empty.length > 1 ? 'ports' : 'port'} ${names.join(', ')}${fails ? ', so each run fails' : ''}. ` +
    `A port called ${filled} gets ${gets}.`;
  return ineffective(fails ? 'unfilled-port' : 'unread-change', finding);
}

/** The settings that a trigger of this kind does not read. */
function misplacedIn({ http, schedule, dag, open, publicAddress }: Body): DeclarationWarning[] {
  return [
    open !== undefined &&
      (http && dag) === undefined &&
      '"open" is only for the endpoint of a DAG.',
    publicAddress !== undefined &&
      (http ?? schedule) === undefined &&
      '"publicAddress" is only for an endpoint or a schedule.',
  ].flatMap((finding) => (finding === false ? [] : ineffective('misplaced-setting', finding)));
}

function warningsOfIdempotencyKey({
  idempotencyKey,
  path,
}: NonNullable<Body['http']>): DeclarationWarning[] {
  const [part, name = ''] = parseRequestPath(idempotencyKey ?? '') ?? [];
  const lacksParameter =
    part === 'params' && !path.includes(`{${name}}`) && !path.includes(`{${name}+}`);
  const finding = `"idempotencyKey" names the parameter ${name}, which the path ${path} does not have.`;
  return lacksParameter
    ? [ineffective('unknown-port', finding)]
    : warningsOfPath('"idempotencyKey"', idempotencyKey);
}

function warningsOfPorts({ ports, target }: OpenPorts, { open, http }: Body): DeclarationWarning[] {
  const fillable = ports
    .filter(({ fixed, planned, name }) => fixed === undefined && !isBlockPort(planned, name))
    .map(nameOfPort);
  const opened = Array.isArray(open) && http !== undefined && target.kind === 'dag' ? open : [];
  const known = fillable.slice(0, PORTS_NAMED_MAX).join(', ') || 'none';
  return [
    ...opened
      .filter((name) => !fillable.includes(name))
      .map((name) =>
        ineffective(
          'unknown-port',
          `"open" names ${name}, which is not a port that a caller could fill. The endpoint has: ${known}.`,
        ),
      ),
    ...ports
      .filter(isAmbiguous)
      .map((port) =>
        ineffective(
          'ambiguous-port',
          `The port ${nameOfPort(port)} is closed, so each request fails: one node of that ` +
            `sub-DAG needs ${port.name}, but the same value would override the value of ` +
            'another node.',
        ),
      ),
    ...ports.flatMap(({ node, planned, name, fixed }) =>
      planned.node.wait !== undefined && name === 'until' && fixed !== undefined && 'value' in fixed
        ? warningsOfUntil(node, JSON.parse(fixed.value))
        : [],
    ),
  ];
}

/** `undefined` if the target no longer fits its functions. */
function portsIn(body: Body, find: Lookup): OpenPorts | undefined {
  const target = body.dag === undefined ? find.function(body.function ?? '') : find.dag(body.dag);
  const fixed = fixedArgumentsOf(body.dag === undefined ? 'function' : 'dag', body.arguments);
  const ports = target && portsOfTrigger(body, target, fixed, find);
  return ports?.ok === true ? ports.value : undefined;
}

/** The trigger's warnings, and its closed ports as `open` would name them. */
export function reviewOfTrigger(
  body: Body,
  space: SpaceContext,
): { readonly warnings: DeclarationWarning[]; readonly closed: string[] } {
  const { http, key, schedule, failure } = body;
  const open = portsIn(body, space);
  const isPublic = open !== undefined && http?.auth === 'none';
  const warnings = [
    key && warningsOfPrefix(key.prefix, 'start a run'),
    open && (key ?? schedule) && portWarningOf(open, key ? 'change' : 'scheduledAt'),
    open && failure && portWarningOf(open, 'failure'),
    failure && warningsOfWatching(failure, space),
    isPublic ? authLevelWarningOf(open) : undefined,
    http && warningsOfIdempotencyKey(http),
    open && warningsOfPorts(open, body),
    misplacedIn(body),
  ].flatMap((found) => (typeof found === 'string' ? { detail: found } : (found ?? [])));
  return { warnings, closed: open?.ports.filter(({ isClosed }) => isClosed).map(nameOfPort) ?? [] };
}
