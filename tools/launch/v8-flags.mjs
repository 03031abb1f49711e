// The flags that the server runs with, under `npm start` and in benches.

export const V8_FLAGS = [
  // V8 optimises after fewer calls than by default, so that a new server soon gets quick.
  '--invocation-count-for-maglev=50',
  '--invocation-count-for-turbofan=1500',
  '--minimum-invocations-after-ic-update=50',
  // Turbofan needs more CPU time than the main thread in the first minute. With more threads, or with a
  // lower threshold, requests wait longer for a core.
  '--concurrent-turbofan-max-threads=1',
  '--concurrent-maglev-max-threads=1',
  // Without these limits half of the heap is garbage, and it grows for minutes before V8 collects.
  '--max-semi-space-size=8',
  '--heap-growing-percent=40',
  // With that share alone, a small heap is collected so often that it costs a sixth of the server's time.
  '--initial-old-space-size=80',
];
