/**
 * `structuredClone` as a round trip to the host: crossing the boundary applies the standard's
 * algorithm. V8 takes the web's classes for ordinary objects, so their copies are replaced afterwards.
 */
import { DOMException } from './web-exception.ts';
import { callService, CLONE, provide } from './web-support.ts';

interface CloneOptions {
  readonly transfer?: Iterable<unknown>;
}

const UNCLONEABLE = /^(?:URL\w*|\w*Event|Headers|Request|Response|FormData|MessagePort)$/u;

const refusal = (message: string): Error => new DOMException(message, 'DataCloneError');

const isObject = (value: unknown): value is Record<PropertyKey, unknown> =>
  typeof value === 'object' && value !== null;

/** The copies that have been visited, each with what takes its place. */
type Replaced = Map<unknown, unknown>;

function repairMembers(original: object, copy: Record<string, unknown>, replaced: Replaced): void {
  for (const key of copy instanceof Error ? ['cause'] : Object.keys(copy)) {
    const inner = copy[key];
    if (!isObject(inner)) continue;
    const member = Object.getOwnPropertyDescriptor(original, key);
    // A getter runs again only if its copy may be that of a web class, which has no members.
    if (member?.get !== undefined && Object.keys(inner).length > 0) continue;
    const repaired = repair(Reflect.get(original, key), inner, replaced);
    if (repaired !== inner) Object.defineProperty(copy, key, { value: repaired });
  }
}

function repair(original: unknown, copy: unknown, replaced: Replaced): unknown {
  if (!isObject(original) || !isObject(copy) || ArrayBuffer.isView(copy)) return copy;
  if (replaced.has(copy)) return replaced.get(copy);
  const [clone, tag] = [original[CLONE], original[Symbol.toStringTag]];
  if (typeof tag === 'string' && UNCLONEABLE.test(tag) && tag in globalThis)
    throw refusal(`A ${tag} could not be cloned.`);
  replaced.set(copy, typeof clone === 'function' ? clone.call(original) : copy);
  if (typeof clone === 'function') return replaced.get(copy);
  if (copy instanceof Map || copy instanceof Set) {
    const [sources, entries] = [
      [...(original as unknown as typeof copy).entries()],
      [...copy.entries()],
    ];
    copy.clear();
    for (const [index, entry] of entries.entries()) {
      const [key, value] = entry.map((one, part) => repair(sources[index]?.[part], one, replaced));
      if (copy instanceof Map) copy.set(key, value);
      else copy.add(key);
    }
  } else repairMembers(original, copy, replaced);
  return copy;
}

/** Takes a list, since an error by itself would cross without its cause. */
function copiesOf(values: readonly unknown[]): readonly unknown[] {
  try {
    const copies = callService('copy', values) as readonly unknown[] | undefined;
    if (copies === undefined) throw new RangeError('Maximum call stack size exceeded');
    return copies;
  } catch (error) {
    const isRefused = error instanceof Error && error.message.endsWith('could not be cloned.');
    throw isRefused ? refusal(error.message) : error;
  }
}

/** @param moved objects that the clone has in place of copies, as a message has its ports */
export function cloneWith(
  value: unknown,
  transfer: Iterable<unknown>,
  moved: readonly object[] = [],
): unknown {
  const buffers = [...transfer];
  if (!buffers.every((buffer) => buffer instanceof ArrayBuffer))
    throw refusal('Only an ArrayBuffer can be transferred.');
  if (new Set(buffers).size < buffers.length || buffers.some(({ detached }) => detached))
    throw refusal('An ArrayBuffer can be transferred only once.');
  const [copy, ...ofMoved] = copiesOf([value, ...moved]);
  const clone = repair(value, copy, new Map(ofMoved.map((one, index) => [one, moved[index]])));
  // The copy already has their bytes.
  for (const buffer of buffers) buffer.transfer();
  return clone;
}

function structuredClone(...values: [value?: unknown, options?: CloneOptions]): unknown {
  if (values.length === 0) throw new TypeError('structuredClone needs a value.');
  return cloneWith(values[0], values[1]?.transfer ?? []);
}

provide({ structuredClone });
