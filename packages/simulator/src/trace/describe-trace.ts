/**
 * A run as lines of text for a person: virtual time on the left, a column for each machine, one
 * line for each thing that happens, in the column of the machine where it does.
 */
import { type RuntimeEvent, toVersionVector, type VersionVector } from '@stormglass/contract';
import { type CapsuleOrAbsent, versionOf, versionText } from '@stormglass/core';
import { answersOfGet, keysOfGet, type RoleMessage } from '@stormglass/runtime';
import type { HistoryEntry } from '../history/history.ts';
import { hostsOf } from '../schedule/machines-plan.ts';
import { CONTROL_MACHINE, type Scenario } from '../schedule/scenario.ts';
import type { MessageStep } from '../world/sim-network.ts';
import type { TraceStep } from './trace-step.ts';

const TIME_WIDTH = 12;
const COLUMN_WIDTH = 14;
/** The header is repeated after this many lines. */
const HEADER_EVERY = 50;

interface Line {
  readonly machine: string;
  readonly text: string;
}

export function describeTrace(scenario: Scenario, steps: readonly TraceStep[]): readonly string[] {
  const machines =
    scenario.machines === undefined
      ? [CONTROL_MACHINE, ...scenario.workers.map(({ id }) => id), ...scenario.storages]
      : [CONTROL_MACHINE, ...hostsOf(scenario.machines.count)];
  const header =
    'ms'.padStart(TIME_WIDTH - 2).padEnd(TIME_WIDTH) +
    machines.map((machine) => machine.padEnd(COLUMN_WIDTH)).join('');
  const lines: string[] = [];
  for (const step of steps) {
    const line = lineOf(step);
    if (line === undefined) continue;
    if (lines.length % HEADER_EVERY === 0) lines.push(header.trimEnd());
    const time = (step.atUs / 1000).toFixed(3).padStart(TIME_WIDTH - 2);
    // Workers and storage nodes that change their host have no column.
    const column = machines.indexOf(line.machine);
    const place = column === -1 ? `${line.machine}: ` : ' '.repeat(column * COLUMN_WIDTH);
    lines.push(`${time}  ${place}${line.text}`);
  }
  return lines;
}

function lineOf(step: TraceStep): Line | undefined {
  switch (step.kind) {
    case 'message':
      return lineOfMessage(step);
    case 'event':
      return lineOfEvent(step.event);
    case 'entry':
      return lineOfEntry(step.entry);
    case 'fault':
      return { machine: CONTROL_MACHINE, text: `*** ${step.text}` };
  }
}

function lineOfMessage(step: MessageStep): Line {
  const { outcome, from, to, fromMachine, toMachine, message, sentUs } = step;
  const description = describeMessage(message);
  if (outcome === 'lost') return { machine: fromMachine, text: `x ${description} → ${to} is lost` };
  if (outcome === 'recipient-dead') {
    return { machine: toMachine, text: `x ${description} from ${from} finds nobody` };
  }
  const sent = (sentUs / 1000).toFixed(3);
  return { machine: toMachine, text: `← ${description} from ${from}, sent at ${sent}` };
}

function lineOfEvent(event: RuntimeEvent): Line | undefined {
  switch (event.kind) {
    case 'cache.read': {
      const { worker, node, key, version, rule, invocation, attempt } = event;
      const where = `${invocation}#${attempt} ${node ?? ''}`;
      return {
        machine: worker,
        text: `${where} reads ${key} ${describeVersion(version)} (${rule})`,
      };
    }
    case 'cache.write': {
      const { worker, node, key, version, invocation, attempt, dependencies } = event;
      const after = Object.entries(dependencies)
        .map(([other, bound]) => `${other} ${describeVersion(bound)}`)
        .join(' ');
      const where = `${invocation}#${attempt} ${node ?? ''}`;
      const depends = after === '' ? '' : `, after ${after}`;
      return {
        machine: worker,
        text: `${where} writes ${key} ${describeVersion(version)}${depends}`,
      };
    }
    case 'invocation.started': {
      const { invocation, attempt, dag, consistency, schedule, cause } = event;
      const places = Object.entries(schedule).map(([node, { worker }]) => `${node} on ${worker}`);
      const why = cause === undefined ? '' : ` because: ${cause}`;
      const text = `${invocation}#${attempt} starts ${dag} at ${consistency}: ${places.join(', ')}`;
      return { machine: CONTROL_MACHINE, text: text + why };
    }
    case 'function.started':
    case 'function.finished': {
      const { worker, invocation, attempt, node } = event;
      const what = event.kind === 'function.started' ? 'starts' : event.status;
      return { machine: worker, text: `${invocation}#${attempt} ${node} ${what}` };
    }
    case 'storage.merged': {
      const { storage, key, incoming, after } = event;
      const text = `${key} is ${describeVersion(after)} with ${describeVersion(incoming)}`;
      return { machine: storage, text };
    }
    case 'cache.evicted':
      return {
        machine: event.worker,
        text: `evicts ${event.key} ${describeVersion(event.version)}`,
      };
    default:
      return undefined;
  }
}

function lineOfEntry(entry: HistoryEntry): Line | undefined {
  switch (entry.kind) {
    case 'answer': {
      const text = `answers ${entry.invocation}: ${entry.failure ?? 'ok'} (${entry.attempts})`;
      return { machine: CONTROL_MACHINE, text };
    }
    case 'put':
    case 'get':
    case 'final': {
      const what = entry.kind === 'put' ? 'has put' : 'gets';
      const text = `client ${entry.client} ${what} ${entry.key} ${describeVersion(entry.version)}`;
      return { machine: CONTROL_MACHINE, text };
    }
    case 'unanswered': {
      const text = `client ${entry.client} never hears of ${entry.invocation ?? entry.key}`;
      return { machine: CONTROL_MACHINE, text };
    }
    case 'served': {
      const text = `would serve ${entry.key} ${describeVersion(entry.version)}`;
      return { machine: entry.worker, text };
    }
    case 'crash':
    case 'restart':
      return { machine: entry.machine, text: `*** ${entry.kind}` };
    default:
      return undefined;
  }
}

const describeVersion = (version: VersionVector = {}): string => versionText(version);

function describeMessage(message: RoleMessage): string {
  const parts = [message.type, ...detailsOf(message)];
  return parts.filter((part) => part !== '').join(' ');
}

const describeCapsule = (capsule: CapsuleOrAbsent): string =>
  describeVersion(capsule === 'absent' ? undefined : toVersionVector(versionOf(capsule)));

const keysOf = (writes: readonly (readonly [string, unknown])[]): string =>
  writes.map(([key]) => key).join(',');

function detailsOf(message: RoleMessage): readonly string[] {
  switch (message.type) {
    case 'storage.get':
      return keysOfGet(message);
    case 'storage.get-result':
      return answersOfGet(message).flatMap(({ key, found }) => [key, describeCapsule(found)]);
    case 'cache.update':
      return [message.key, describeCapsule(message.capsule)];
    case 'storage.merge':
    case 'cache.updates':
      return message.writes.map(([key, capsule]) => `${key} ${describeCapsule(capsule)}`);
    case 'storage.commit':
      return [`${message.invocation}#${message.attempt}`, keysOf(message.writes)];
    case 'storage.write-result':
      return [keysOf(message.versions), message.failure?.type ?? ''];
    case 'cache.finish':
      return [`${message.invocation}#${message.attempt}`, keysOf(message.committed)];
    case 'cache.fetched':
      return [
        message.key,
        message.found === undefined ? 'nothing' : describeCapsule(message.found),
      ];
    case 'executor.start':
      return [`${message.session.invocation}#${message.session.attempt}`];
    case 'executor.trigger':
      return [`${message.invocation}#${message.attempt}`, `${message.from} to ${message.to}`];
    default:
      return [attemptIn(message), 'node' in message ? message.node : '', keysIn(message)];
  }
}

const attemptIn = (message: RoleMessage): string =>
  'invocation' in message && 'attempt' in message
    ? `${message.invocation}#${message.attempt}`
    : 'invocation' in message
      ? `${message.invocation}`
      : '';

function keysIn(message: RoleMessage): string {
  if ('key' in message) return message.key;
  if (message.type === 'listed') return message.keys.map(({ key }) => key).join(',');
  return 'keys' in message ? [...message.keys].join(',') : '';
}
