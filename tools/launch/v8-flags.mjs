// The flags that the server runs with, under `npm start` and in benches.

// V8 optimises a function after fewer calls than by default: the first thousand invocations of a new
// server then take half as long.
export const V8_FLAGS = [
  '--invocation-count-for-maglev=50',
  '--invocation-count-for-turbofan=500',
  '--minimum-invocations-after-ic-update=50',
  // Half of the memory in use is garbage otherwise, and it grows for minutes until V8 looks.
  '--max-semi-space-size=8',
  '--heap-growing-percent=40',
];
