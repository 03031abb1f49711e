/**
 * The promises of docs/waits.md, docs/triggers.md and `cloud.start`, each with its rule in SPEC.md. A schedule
 * *meets* a promise if that rule had a case to judge. A rule that never has one cannot find anything.
 */
export const PROMISES = {
  'a 202 takes effect once': 'SVC1',
  'a 202 outlives its controller': 'SVC1',
  'a 202 outlasts a standstill beyond its time-out': 'SVC1',
  'a due time runs once, and not early': 'SVC2',
  'missed times run in order': 'SVC2',
  'an "at" runs once': 'SVC2',
  'a schedule that is saved again goes on': 'SVC2',
  'a due time whose function fails is not repeated': 'SVC2',
  'the times during a slow run are skipped': 'SVC8',
  'after five minutes only the newest time runs': 'SVC8',
  'no time runs again when the clock is set back': 'SVC8',
  'each segment takes effect once: waits in a row': 'SVC5',
  'each segment takes effect once: waits side by side': 'SVC5',
  'each segment takes effect once: waits in items': 'SVC5',
  'each segment takes effect once: waits in rounds': 'SVC5',
  'each segment takes effect once: pauses between rounds': 'SVC5',
  'a run that waits outlives its controller': 'SVC5',
  'a failure takes no checkpoint back': 'SVC5',
  'a run keeps its deleted definitions': 'SVC5',
  'a caller gets 202 at the first checkpoint': 'SVC5',
  'a repeated request gets the same 202': 'SVC5',
  'a segment reads the earlier ones': 'SVC9',
  'a suspended run shows its questions': 'SVC9',
  'an item that waits keeps its place': 'SVC9',
  'a wait goes on with the value that it has taken': 'SVC10',
  'a value that comes before its wait is kept': 'SVC10',
  'a later resume is refused, and told what came first': 'SVC10',
  'a repeated resume gets its first answer': 'SVC10',
  'a resume ends a pause early': 'SVC10',
  'no wait ends before its time-out': 'SVC10',
  'no wait ends before its "until"': 'SVC10',
  'no segment begins after a cancellation': 'SVC11',
  'several retries ship once': 'SVC20',
  'a retry that fails is retried in turn': 'SVC20',
  'a link leads on to the retry': 'SVC20',
  'a failure starts its handler once': 'SVC21',
  'a cancellation starts its handler once': 'SVC21',
  'a synchronous failure starts its handler once': 'SVC21',
  'a handler gets and reads what was committed': 'SVC21',
  'a handled run is not retried': 'SVC21',
  'the runs of one key take turns': 'SVC22',
  'a suspended run keeps its place': 'SVC22',
  'a limit refuses a caller': 'SVC22',
  'a run that asks first books one parcel over a restart': 'EXIT1',
  'streams that contend get no more answers than there are credits': 'EXIT2',
  'a run that fails after cloud.commit() keeps its credit, and does not run again': 'EXIT3',
  'a retry is refused after cloud.commit()': 'EXIT3',
  'an item keeps its key at another place or node': 'EXIT4',
  'a list whose items have moved sends nothing': 'EXIT4',
  'a shield holds a cancellation until the checkpoint': 'EXIT5',
  'a handler learns of a request that no commit has followed': 'EXIT6',
  'a stream whose caller has left commits': 'EXIT7',
  'a start runs once, and reads its starter': 'SVC6',
  'a starter that fails starts nothing': 'SVC6',
  'a flush commits the starts so far': 'SVC6',
  'a start does not run before its "at"': 'SVC6',
  "a function's resume takes effect once, with its writes": 'SIG1',
  "a function's cancellation ends the run": 'SIG1',
  'a signal waits for the start of its run': 'SIG1',
  'a function that fails signals nothing': 'SIG1',
  "a trigger sees a client's put": 'SVC7',
  "a trigger sees a client's delete": 'SVC7',
  "a trigger sees a function's put": 'SVC7',
  "a trigger sees a function's delete": 'SVC7',
  'a trigger sees a merge': 'SVC7',
  'a trigger sees an expiry': 'SVC7',
  'a trigger sees a flush': 'SVC7',
  'a trigger sees an import': 'SVC7',
  'a trigger sees a validated commit': 'SVC7',
  'a trigger sees a commit in one batch': 'SVC7',
  'a trigger sees a commit in two phases': 'SVC7',
  'a key has one run at a time': 'SVC12',
  'a change names the run that made it': 'SVC12',
  'a change whose run fails is not repeated': 'SVC12',
  'a suspended run holds no change back': 'SVC12',
  'a chain of changes ends after 16 runs': 'SVC12',
  'a trigger that is off does not run': 'SVC12',
  'a watched key gets no replicas': 'SVC12',
  'a note stays until its run is durable': 'SVC14',
  'the joint log has each event once, also from closed batches': 'SVC13',
} as const;

export type PromiseName = keyof typeof PROMISES;

/** Notes that a schedule has met a promise, if `isMet`. */
export type Meet = (promise: PromiseName, isMet?: boolean) => void;

export const UNCOUNTED: Meet = () => undefined;

/** Only a single server's clock is ever set, and only its removals of notes are followed. */
export const OF_SINGLE_SERVER: ReadonlySet<string> = new Set<PromiseName>([
  'after five minutes only the newest time runs',
  'no time runs again when the clock is set back',
  'a note stays until its run is durable',
]);

export const OF_MACHINES: ReadonlySet<string> = new Set<PromiseName>([
  'the joint log has each event once, also from closed batches',
]);
