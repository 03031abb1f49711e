// The flags that the server runs with, under `npm start` and in benches.

// V8 optimises a function after fewer calls than by default: the first thousand invocations of a new
// server then take half as long.
export const V8_FLAGS = [
  '--invocation-count-for-maglev=50',
  '--invocation-count-for-turbofan=500',
  '--minimum-invocations-after-ic-update=50',
  // Without these limits half of the heap is garbage, and it grows for minutes before V8 collects.
  '--max-semi-space-size=8',
  '--heap-growing-percent=40',
];
