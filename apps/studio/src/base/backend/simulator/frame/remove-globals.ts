/**
 * Removes the worker's globals that functions do not have on a server, so that code fails here as it would
 * there. The frame's origin and policy confine user code even without this.
 */
const KEPT = new Set(
  `globalThis undefined NaN Infinity eval isFinite isNaN parseFloat parseInt escape unescape
  decodeURI decodeURIComponent encodeURI encodeURIComponent Object Function Boolean Symbol Number BigInt
  Math Date String RegExp Array Map Set WeakMap WeakSet ArrayBuffer DataView JSON Promise Reflect Proxy Intl
  Iterator DisposableStack AsyncDisposableStack Error AggregateError EvalError RangeError ReferenceError
  SuppressedError SyntaxError TypeError URIError Int8Array Int16Array Int32Array Uint8Array Uint16Array
  Uint32Array Uint8ClampedArray Float16Array Float32Array Float64Array BigInt64Array BigUint64Array
  URL URLSearchParams TextEncoder TextDecoder atob btoa structuredClone performance DOMException
  AbortController AbortSignal CustomEvent Event EventTarget`.split(/\s+/u),
);

export function removeGlobals(): void {
  let owner: object | null = globalThis;
  while (owner !== null && owner !== EventTarget.prototype) {
    for (const name of Object.getOwnPropertyNames(owner)) {
      if (!KEPT.has(name)) Reflect.deleteProperty(owner, name);
    }
    owner = Reflect.getPrototypeOf(owner);
  }
}
