/**
 * What the web's globals ask of the worker's own Node: texts, numbers and copied values out, the
 * same back. Nothing behind this door belongs to a call, so the globals may use the language as user
 * code has left it: whoever patches it spoils what is his own.
 */
import type { WebDoor } from '../web-doors.ts';

let openDoor: WebDoor | undefined;

export function connectWeb(given: WebDoor): void {
  openDoor = given;
}

/** `undefined` where the worker refuses what it was given. */
export const door: WebDoor = (name, ...values) => openDoor?.(name, ...values);

/** As the web's globals are: writable, and not listed. */
export function provide(values: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(values)) {
    Object.defineProperty(globalThis, name, {
      value,
      writable: true,
      configurable: true,
      enumerable: false,
    });
  }
}

/** What a class of the web calls itself in `Object.prototype.toString`. */
export function label(constructor: { readonly prototype: object }, name: string): void {
  Object.defineProperty(constructor.prototype, Symbol.toStringTag, {
    value: name,
    configurable: true,
  });
}
