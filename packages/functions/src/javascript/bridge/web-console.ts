/**
 * Defines the global `console`.
 */
import { userConsole } from './console.ts';
import { defineProperty } from './primordials.ts';

void defineProperty(globalThis, 'console', {
  value: { ...userConsole },
  writable: true,
  configurable: true,
  enumerable: false,
});
