// The flags of the server that V8 reads only when it starts, under `npm start` and in benches. The server
// sets the others itself (packages/node/src/processes/v8-tuning.ts).

export const V8_FLAGS = [
  // Otherwise the young generation doubles again and again under load.
  '--max-semi-space-size=8',
  // A heap that starts small is collected so often that it costs a sixth of the server's time.
  '--initial-old-space-size=80',
  // Turbofan needs more CPU time than the main thread in the first minute, and requests need the cores.
  '--concurrent-turbofan-max-threads=1',
];
