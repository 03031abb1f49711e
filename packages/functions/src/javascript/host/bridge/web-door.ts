/**
 * Shared by the web globals: their channel to the host's services, and helpers that define them. The
 * services hold no state of any call, so the web globals need no primordials: a function that patches
 * built-ins harms only itself.
 */
import type { WebDoor } from '../web-doors.ts';

let openDoor: WebDoor | undefined;

export function connectWeb(given: WebDoor): void {
  openDoor = given;
}

/** Returns `undefined` if the host rejects the arguments. */
export const door: WebDoor = (name, ...values) => openDoor?.(name, ...values);

/** Defines globals as browsers do: writable and not enumerable. */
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

/** Sets the name that `Object.prototype.toString` shows for instances of the class. */
export function label(constructor: { readonly prototype: object }, name: string): void {
  Object.defineProperty(constructor.prototype, Symbol.toStringTag, {
    value: name,
    configurable: true,
  });
}
