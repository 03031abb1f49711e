/**
 * Turns traced states into entries with whole values. A value comes from a preview that was not cut, or from
 * the server by its etag. Otherwise today's value stands in, and the state is listed as unknown.
 */
import type { Client } from '@stormglass/client';
import type { KeyState, SiblingPreview, VersionVector } from '@stormglass/contract';
import type { LabEntry } from '@stormglass/contract/lab';
import { type CapsuleKind, LWW_WRITER } from '@stormglass/core';
import { isSameVersion, type KeyPast, type TracedState } from './key-past.ts';
import { entryOfState, fetchStates } from './sources.ts';

/** A cut preview is not valid JSON. */
function valueIn(preview: string | undefined): unknown {
  try {
    return JSON.parse(preview ?? '');
  } catch {
    return undefined;
  }
}

const statesOf = ({ initial, later, copies }: KeyPast): TracedState[] =>
  [initial, ...later, ...copies.values()].filter((state) => state !== undefined);

const partsOf = (state: TracedState): readonly Pick<TracedState, 'version' | 'preview'>[] =>
  state.values ?? [state];

const isCut = (state: TracedState): boolean =>
  partsOf(state).length < (state.siblings ?? 1) ||
  partsOf(state).some(({ preview }) => valueIn(preview) === undefined);

/** Events name the writer and the time of a write only where it has siblings. */
export const siblingsSeenIn = ({ moments }: KeyPast): SiblingPreview[] =>
  moments.flatMap(({ record }) => ('values' in record ? (record.values ?? []) : []));

const writesOf = ({ moments }: KeyPast) =>
  moments.map(({ record }) => record).filter((record) => record.kind === 'cache.write');

const EMPTY_VALUES = { register: null, counter: 0, max: 0, set: [], map: {} } as const;

export class WholeValues {
  readonly past: KeyPast;
  /** The versions for which another value stands in. */
  readonly unknown: VersionVector[] = [];
  readonly #current: KeyState | undefined;
  readonly #fetched: readonly KeyState[];
  readonly #siblings: readonly SiblingPreview[];
  /** By the version of a single write, because a write can be part of several states. */
  readonly #known: readonly { readonly version: VersionVector; readonly value: unknown }[];

  constructor(past: KeyPast, current: KeyState | undefined, replaced: readonly KeyState[]) {
    this.past = past;
    this.#current = current;
    this.#fetched = current === undefined ? replaced : [current, ...replaced];
    this.#siblings = siblingsSeenIn(past);
    this.#known = statesOf(past)
      .flatMap((state) => {
        const fetched = this.#fetchedFor(state);
        return partsOf(state).map(({ version, preview }, index) => ({
          version,
          value:
            fetched === undefined ? valueIn(preview) : (fetched.siblings?.[index] ?? fetched).value,
        }));
      })
      .filter(({ value }) => value !== undefined);
  }

  entryOf(state: TracedState): LabEntry {
    const { version, siblings: count = 1 } = state;
    const head = { key: this.past.key, version };
    if (count === 0) return head;
    const fetched = this.#fetchedFor(state);
    // A restart compacts versions, so the one in the trace counts.
    if (fetched !== undefined) return entryOfState({ ...fetched, version });
    const kind = this.#kindOf(state);
    if (kind !== 'register') return { ...head, kind, value: this.#valueOf(version, kind) };
    if (partsOf(state).length < count) this.unknown.push(version);
    const siblings = partsOf(state).map((part) => {
      const { writer, timestamp } =
        this.#siblings.find((sibling) => isSameVersion(sibling.version, part.version)) ?? {};
      return { value: this.#valueOf(part.version, kind), writer, timestamp };
    });
    return { ...head, siblings };
  }

  #fetchedFor({ etag, version }: TracedState): KeyState | undefined {
    return this.#fetched.find((fetched) =>
      etag === undefined ? isSameVersion(fetched.version, version) : fetched.etag === etag,
    );
  }

  #valueOf(version: VersionVector, kind: CapsuleKind): unknown {
    const known = this.#known.find((one) => isSameVersion(one.version, version));
    if (known !== undefined) return known.value;
    this.unknown.push(version);
    const current = this.#current;
    return current?.kind === kind ? (current.siblings?.[0] ?? current).value : EMPTY_VALUES[kind];
  }

  /** Events do not name the kind, and the key may have been deleted and used for another kind since. */
  #kindOf({ version, preview }: TracedState): CapsuleKind {
    const today = this.#current?.kind ?? 'register';
    const operation = writesOf(this.past).find((write) => write.operation !== 'delete')?.operation;
    const isMerged =
      operation === undefined
        ? today !== 'register' && !(LWW_WRITER in version)
        : operation === 'merge';
    if (!isMerged) return 'register';
    if (preview === undefined) return today;
    if (preview.startsWith('[')) return 'set';
    if (preview.startsWith('{')) return 'map';
    if (typeof valueIn(preview) !== 'number') return 'register';
    return today === 'max' ? 'max' : 'counter';
  }
}

export async function loadWholeValues(
  client: Client,
  pasts: readonly KeyPast[],
): Promise<WholeValues[]> {
  const present = pasts.filter((past) => statesOf(past).length > 0).map(({ key }) => ({ key }));
  const current = new Map((await fetchStates(client, present)).map((state) => [state.key, state]));
  const cut = pasts.flatMap((past) =>
    statesOf(past)
      .filter(
        (state) =>
          state.etag !== undefined && state.etag !== current.get(past.key)?.etag && isCut(state),
      )
      .map(({ etag }) => ({ key: past.key, etag })),
  );
  const replaced = Map.groupBy(await fetchStates(client, cut), ({ key }) => key);
  return pasts.map(
    (past) => new WholeValues(past, current.get(past.key), replaced.get(past.key) ?? []),
  );
}
