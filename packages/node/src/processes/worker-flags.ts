/** Node's flags for a worker process. Node keeps a compile cache for each set of flags. */
export const WORKER_FLAGS = [
  // isolated-vm is incompatible with Node's start-up snapshot.
  '--no-node-snapshot',
  '--disable-warning=ExperimentalWarning',
  // Otherwise the young generation doubles again and again under load. Isolates set their own size.
  '--scavenger-max-new-space-capacity-mb=8',
  // As in the server (tools/launch/v8-flags.mjs).
  '--concurrent-turbofan-max-threads=1',
];
