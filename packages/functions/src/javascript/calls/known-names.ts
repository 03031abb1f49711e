/**
 * The names that a function can use without declaring them. A test compares them with a real isolate.
 */
import { cloudMembers, latticeMembers } from '@stormglass/core';
import { webGlobals } from './web-globals.ts';

const LANGUAGE_GLOBALS = `
  AggregateError Array ArrayBuffer AsyncDisposableStack BigInt BigInt64Array BigUint64Array Boolean DataView
  Date DisposableStack Error EvalError Float16Array Float32Array Float64Array Function Infinity Int16Array
  Int32Array Int8Array Intl Iterator JSON Map Math NaN Number Object Promise Proxy RangeError ReferenceError
  Reflect RegExp Set String SuppressedError Symbol SyntaxError TypeError URIError Uint16Array Uint32Array
  Uint8Array Uint8ClampedArray WeakMap WeakSet decodeURI decodeURIComponent encodeURI encodeURIComponent
  escape eval globalThis isFinite isNaN parseFloat parseInt undefined unescape`;

export const globalNames: readonly string[] = [
  ...LANGUAGE_GLOBALS.trim().split(/\s+/u),
  ...webGlobals,
];

export const memberNames = {
  cloud: Object.keys(cloudMembers),
  'cloud.lattice': Object.keys(latticeMembers),
};
