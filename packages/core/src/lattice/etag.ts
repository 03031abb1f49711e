/**
 * The entity tag of a key's state. It must survive a restart, so it is derived from the stored writes and
 * not from the version vector, which a restart compacts.
 */
import { mapFold } from '../collections/layered-map.ts';
import { setSum } from '../collections/layered-set.ts';
import { isDeleted } from './capsule-view.ts';
import type { Capsule, CounterCapsule, MapField, SetCapsule } from './capsule.ts';
import { withoutExpiry } from './register-capsule.ts';
import { hashOfText } from '../text/hash-of-text.ts';

/** Limits of what the former tag of a set covers. A larger set was tagged by its size. */
const FORMER_ELEMENTS_MAX = 256;
const FORMER_LENGTH_MAX = 256;
const MODULUS = 2 ** 48;

/** A hash of the items that does not depend on their order. */
function sumOf<Item>(items: Iterable<Item>, textOf: (item: Item) => string): number {
  let sum = 0;
  for (const item of items) sum = (sum + hashOfText(textOf(item))) % MODULUS;
  return sum;
}

function totalsOf({ shares }: CounterCapsule): string {
  let [up, down] = [0, 0];
  for (const share of shares.values()) {
    up += share.up;
    down += share.down;
  }
  return shares.size === 0 ? '' : `${up} ${down}`;
}

/**
 * Mixes the bits once more: without that, the sums for `11, 22` and `12, 21` are equal. The result has 30
 * bits, so the sum of eight million is still exact, and the same in any order.
 */
function hashOfElement(element: string): number {
  let bits = hashOfText(element) >>> 0;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85_eb_ca_6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2_b2_ae_35);
  return (bits ^ (bits >>> 16)) >>> 2;
}

const hashOfElements = setSum(hashOfElement);

/** Covers the whole content: after a restore, a set can reach a size again with other elements. */
const stateOfSet = ({ elements }: SetCapsule): string =>
  `${elements.size} ${hashOfElements(elements)}`;

/** A field changes only with a later timestamp or another writer. */
const hashOfField = ({ timestamp, writer }: MapField): number =>
  ((timestamp % MODULUS) + hashOfText(writer)) % MODULUS;

const hashOfFields = mapFold<MapField>(
  (sum, _, field, replaced) =>
    (sum + hashOfField(field) + MODULUS - (replaced === undefined ? 0 : hashOfField(replaced))) %
    MODULUS,
);

const formerStateOfSet = ({ elements }: SetCapsule): number =>
  elements.size > FORMER_ELEMENTS_MAX
    ? elements.size
    : sumOf(elements, (element) => element.slice(0, FORMER_LENGTH_MAX));

function stateOf(capsule: Exclude<Capsule, { kind: 'register' }>): string | number | undefined {
  switch (capsule.kind) {
    case 'counter':
      return totalsOf(capsule);
    case 'set':
      return capsule.hasFormerTag === true ? formerStateOfSet(capsule) : stateOfSet(capsule);
    case 'map':
      return hashOfFields(capsule.fields);
    case 'max':
      return capsule.max;
    default:
      return capsule satisfies never;
  }
}

const digitsOf = (bits: number): string => bits.toString(36).padStart(5, '0');
const tagOf = (hash: number): string =>
  digitsOf(Math.floor(hash / 2 ** 24)) + digitsOf(hash % 2 ** 24);

/** Ten letters and digits that name a text by its content. */
export const tagOfText = (text: string): string => tagOf(hashOfText(text));

/**
 * Ten letters and digits. The tombstone of an expiry does not count beside a write, which so keeps the tag
 * that its writer was given.
 */
export function etagOf(capsule: Capsule): string {
  const hash =
    capsule.kind === 'register'
      ? sumOf(withoutExpiry(capsule.writes), ({ writer, timestamp }) => `${writer} ${timestamp}`)
      : hashOfText(`${capsule.kind} ${capsule.epoch} ${stateOf(capsule)}`);
  return tagOf(hash);
}

/** `undefined` where the key has no value. */
export const etagOfValue = (capsule: Capsule | undefined): string | undefined =>
  capsule === undefined || isDeleted(capsule) ? undefined : etagOf(capsule);
