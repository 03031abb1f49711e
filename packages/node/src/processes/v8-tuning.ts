/**
 * The V8 flags that the server and the workers set once they have started. On the command line they would
 * have V8 optimise code that runs only once, and void the compiled code that Node ships for its own modules.
 */
import { setFlagsFromString } from 'node:v8';
import { KEEP_CODE_FLAG, startIdleCollector } from './idle-collector.ts';

/** V8 optimises after fewer calls than by default, so that a new process soon gets quick. */
const OPTIMISE_SOON = ['--invocation-count-for-maglev=50', '--invocation-count-for-turbofan=1500'];
const OPTIMISE_LATE = [
  '--invocation-count-for-maglev=400',
  '--invocation-count-for-turbofan=10000',
];

const V8_TUNING_FLAGS = [
  ...OPTIMISE_SOON,
  '--minimum-invocations-after-ic-update=50',
  // With more threads for the compilers, or with lower thresholds, requests wait longer for a core.
  '--concurrent-maglev-max-threads=1',
  // By default a heap grows to four times its live size before V8 collects it, which in a worker with a
  // full cache exceeds the watchdog's limit.
  '--heap-growing-percent=40',
];

/** For the contestants of the benches, so that V8 treats them like a server at work. */
export const V8_FLAGS_AT_WORK = [...V8_TUNING_FLAGS, KEEP_CODE_FLAG];

export function tuneV8(): void {
  for (const flag of V8_TUNING_FLAGS) setFlagsFromString(flag);
  startIdleCollector();
}

const [SOON, LATE] = [OPTIMISE_SOON.join(' '), OPTIMISE_LATE.join(' ')];

/** Sets how soon V8 optimises the code that runs from now on, in all isolates. */
export const setOptimisesLate = (isLate: boolean): void => setFlagsFromString(isLate ? LATE : SOON);
