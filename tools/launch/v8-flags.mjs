// The sizes of the server's heap, under `npm start` and in benches. V8 reads them only when it starts; the
// server sets its other flags itself (packages/node/src/processes/v8-tuning.ts).

export const V8_FLAGS = [
  // Otherwise the young generation doubles again and again under load.
  '--max-semi-space-size=8',
  // A heap that starts small is collected so often that it costs a sixth of the server's time.
  '--initial-old-space-size=80',
];
