/**
 * A Worker that listens for events has its variables as globals, even while it loads.
 */
import { asObject } from './variables.ts';

for (const [name, value] of Object.entries(asObject))
  if (!(name in globalThis)) Reflect.set(globalThis, name, value);
