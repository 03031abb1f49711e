/**
 * Pairs cache answers with the values that user code received from gets, siblings and arguments. A
 * value received without a cache request is recorded as a read of its own, without a version.
 */
import type { Operation, ReadOperation } from '@stormglass/checker';
import {
  type CapsuleOrAbsent,
  type EncodedValue,
  type InvocationId,
  type Key,
  parseCallAddress,
  type RegisterWrite,
} from '@stormglass/core';
import type { CallSite, CalledEntry, SeenEntry } from '../history/history.ts';
import type { QueriedEntry } from '../history/service-entries.ts';
import type { InvokeStep, Scenario } from '../schedule/scenario.ts';
import { stepOfTry } from '../schedule/tries.ts';

/** A read whose returned value is still to be filled in. */
export type OpenRead = { -readonly [Field in keyof ReadOperation]: ReadOperation[Field] };

type PlacedRead = readonly [place: CallSite, read: Operation];

interface ReturnedValue {
  readonly key: Key;
  readonly value: ReadOperation['given'];
}

export class ReturnedValues {
  /** Names a write in the record. */
  readonly #nameOf: (write: RegisterWrite) => string;
  readonly #names = new Map<EncodedValue, string>();
  readonly #scenario: Scenario;
  #steps: ReadonlyMap<InvocationId, InvokeStep> | undefined;
  /** Session → the latest cache answers that user code has not received yet. */
  readonly #answered = new Map<string, readonly OpenRead[]>();

  constructor(scenario: Scenario, nameOf: (write: RegisterWrite) => string) {
    this.#scenario = scenario;
    this.#nameOf = nameOf;
  }

  onAnswer(session: string, read: OpenRead): void {
    const together = read.isTogether === true ? this.#answered.get(session) : undefined;
    this.#answered.set(session, together === undefined ? [read] : [...together, read]);
  }

  noteNames(capsule: CapsuleOrAbsent): void {
    if (capsule === 'absent' || capsule.kind !== 'register') return;
    for (const write of capsule.writes) {
      if (write.value !== null) this.#names.set(write.value, this.#nameOf(write));
    }
  }

  onSeen({ atUs, call, operation, keys, values }: SeenEntry): readonly PlacedRead[] {
    const place = parseCallAddress(call);
    const [asked] = keys;
    if (place === undefined || asked === undefined) return [];
    if (operation === 'siblings') {
      const all = values.flatMap((value) => value ?? []);
      this.#attach(place, [{ key: asked, value: all }]);
      return [];
    }
    const given = keys.map((key, index): ReturnedValue => ({ key, value: values[index] ?? null }));
    if (this.#attach(place, given)) return [];
    const { invocation, attempt, node } = place;
    const at = { atUs, invocation, attempt, node };
    return keys.map((key, index): PlacedRead => {
      const read = this.#readOf(atUs, key, values[index]);
      return [at, { ...read, isTogether: index > 0 }];
    });
  }

  /** A query reads in several batches, and some keys that it has read do not become rows. */
  onQueried({ call = '', rows }: QueriedEntry): void {
    const place = parseCallAddress(call);
    if (place === undefined) return;
    const values = new Map(rows);
    for (const read of this.#answered.get(sessionName(place)) ?? [])
      read.given = values.get(read.key);
    this.#answered.delete(sessionName(place));
  }

  /** Arguments that refer to keys were read before the call, in the order of the parameters. */
  onCalled({ call, function: name, values }: CalledEntry): void {
    const place = parseCallAddress(call);
    if (place === undefined || !this.#answered.has(sessionName(place))) return;
    const bound = this.#stepOf(place.invocation)?.arguments?.get(place.node);
    const declared = this.#scenario.functions.find((fn) => fn.name === name);
    const given = (declared?.parameters ?? []).flatMap(
      (parameter, index): readonly ReturnedValue[] => {
        const argument = bound?.get(parameter);
        return argument !== undefined && 'ref' in argument
          ? [{ key: argument.ref, value: values[index] ?? null }]
          : [];
      },
    );
    this.#attach(place, given);
  }

  /**
   * Reads that never reached user code, because the call was cancelled or its worker crashed. No
   * guarantee applies to them.
   */
  undelivered(): ReadonlySet<Operation> {
    return new Set([...this.#answered.values()].flat());
  }

  /** Attaches the values to the pending reads. Returns false if the keys do not match. */
  #attach(place: Omit<CallSite, 'atUs'>, given: readonly ReturnedValue[]): boolean {
    const session = sessionName(place);
    const reads = this.#answered.get(session);
    if (reads?.length !== given.length) return false;
    if (!reads.every(({ key }, index) => key === given[index]?.key)) return false;
    this.#answered.delete(session);
    for (const [index, read] of reads.entries()) read.given = given[index]?.value;
    return true;
  }

  #readOf(atUs: number, key: Key, value: EncodedValue | undefined): ReadOperation {
    const read = { kind: 'read', atUs, key, isPick: true } as const;
    if (value === undefined) return { ...read, values: [] };
    const name = this.#names.get(value);
    return name === undefined ? { ...read, state: Number(value) } : { ...read, values: [name] };
  }

  #stepOf(invocation: InvocationId): InvokeStep | undefined {
    this.#steps ??= new Map(
      this.#scenario.clients
        .flat()
        .flatMap((step) => (step.do === 'invoke' ? [[step.invocation, step] as const] : [])),
    );
    return this.#steps.get(stepOfTry(invocation));
  }
}

export const sessionName = ({ invocation, attempt, node }: Omit<CallSite, 'atUs'>): string =>
  `${invocation}.${attempt}.${node}`;
