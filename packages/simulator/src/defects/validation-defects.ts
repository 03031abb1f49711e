/**
 * Defects of the validated commit, one for each of its rules (docs/internals/commits.md#validation).
 */
import { clocksEqual, type Dependencies } from '@stormglass/core';
import { type MessageOf, parseAddress, type Ports, type RoleMessage } from '@stormglass/runtime';
import type { Interceptor, Planted } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

type InterceptStorage = NonNullable<Planted['interceptStorage']>;
type Condition = MessageOf<'storage.prepare'>['offers'][number]['condition'];

const receiving =
  (change: (message: RoleMessage) => RoleMessage): InterceptStorage =>
  (ports) => ({ ports, receive: (message, pass) => pass(change(message)) });

/** The coordinator has the reads validated as it begins. If they are valid, there is no second round. */
const validatingFirst: InterceptStorage = (ports, { address, ownerOf }) => {
  const asked = new Map<number, (isValid: boolean) => void>();
  // The node's own requests have positive numbers.
  let request = 0;
  const receive: Interceptor['receive'] = (message, pass) => {
    if (message.type === 'storage.write-result' && message.request < 0) {
      asked.get(message.request)?.(message.failure === undefined);
      asked.delete(message.request);
    } else if (message.type !== 'storage.commit' || message.reads === undefined) pass(message);
    else {
      const keys = [...message.reads.keys(), ...message.writes.map(([key]) => key)];
      if (keys.every((key) => ownerOf(key) === address)) return pass(message);
      const parts = Map.groupBy(message.reads, ([key]) => ownerOf(key));
      const answers: boolean[] = [];
      for (const [owner, part] of parts) {
        request -= 1;
        asked.set(request, (isValid) => {
          if (answers.push(isValid) < parts.size) return;
          pass(answers.includes(false) ? message : { ...message, reads: undefined });
        });
        const reads = new Map(part);
        ports.transport.send(owner, { type: 'storage.validate', request, from: address, reads });
      }
    }
  };
  return { ports, receive };
};

/** Grants a second round that has failed only on a prepared write, if it came while `isBlind` held. */
function overlookingPromises(ports: Ports, isBlind: () => boolean): Interceptor {
  const rounds = new Map<string, Dependencies>();
  const granted = (to: string, message: RoleMessage): RoleMessage => {
    if (message.type !== 'storage.write-result') return message;
    const { failure, request } = message;
    if (failure === undefined || !('found' in failure)) return message;
    const read = rounds.get(`${to} ${request}`)?.get(failure.key);
    return read && clocksEqual(read, failure.found) ? { ...message, failure: undefined } : message;
  };
  return {
    ports: {
      ...ports,
      transport: { send: (to, one) => ports.transport.send(to, granted(to, one)) },
    },
    receive: (message, pass) => {
      if (message.type === 'storage.validate' && isBlind())
        rounds.set(`${message.from} ${message.request}`, message.reads);
      pass(message);
    },
  };
}

/** A round that comes before all other nodes have restored their promises overlooks those. */
const blindWhileReopening: InterceptStorage = (ports, { isAlone }) => {
  const unanswered = new Set<number>();
  let isReopening = isAlone;
  const send: Ports['transport']['send'] = (to, message) => {
    if (message.type === 'storage.reopen') unanswered.add(message.request);
    ports.transport.send(to, message);
  };
  const blind = overlookingPromises({ ...ports, transport: { send } }, () => isReopening);
  return {
    ports: blind.ports,
    receive: (message, pass) => {
      if (message.type === 'storage.reopened' && unanswered.delete(message.request))
        isReopening = unanswered.size > 0;
      blind.receive(message, pass);
    },
  };
};

const isBlindMerge = (condition: Condition): boolean =>
  condition?.validatedBy !== undefined && condition.ifVersion === undefined;

function withoutMergeConditions(message: RoleMessage): RoleMessage {
  if (message.type !== 'storage.commit' || message.conditions === undefined) return message;
  const kept = [...message.conditions].filter(([, condition]) => !isBlindMerge(condition));
  return { ...message, conditions: new Map(kept) };
}

function withoutOwnRecord(message: RoleMessage): RoleMessage {
  if (message.type !== 'storage.commit') return message;
  const isOwn = message.idempotentResult?.identity.key.startsWith('commit\n') === true;
  return isOwn ? { ...message, idempotentResult: undefined } : message;
}

function withoutReadsOfReaders(message: RoleMessage): RoleMessage {
  if (message.type === 'storage.commit' && message.writes.length === 0)
    return { ...message, reads: undefined };
  const isOfRun =
    message.type === 'storage.validate' && parseAddress(message.from).role !== 'storage';
  return isOfRun ? { ...message, reads: new Map() } : message;
}

const defect = (name: string, what: string, interceptStorage: InterceptStorage): Defect => ({
  name,
  source: 'ADR 34',
  what,
  level: 'serializable',
  hasTransactions: true,
  plant: () => ({ interceptStorage }),
});

export const validationDefects: readonly Defect[] = [
  defect(
    'reads-in-round-one',
    'keys that were only read are validated before the prepares are granted',
    validatingFirst,
  ),
  defect('prepared-write-unseen', 'the second round ignores prepared writes', (ports) =>
    overlookingPromises(ports, () => true),
  ),
  defect(
    'merge-ignores-promise',
    'a blind merge is prepared although another commit has validated the key',
    receiving(withoutMergeConditions),
  ),
  defect(
    'validate-while-reopening',
    'a node answers the second round before its promises are back',
    blindWhileReopening,
  ),
  defect(
    'repeat-without-record',
    'a repeated commit has no idempotency record, and is validated again',
    receiving(withoutOwnRecord),
  ),
  defect(
    'read-only-unvalidated',
    'a run that writes nothing is not validated',
    receiving(withoutReadsOfReaders),
  ),
];
