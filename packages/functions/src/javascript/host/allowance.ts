/**
 * Keeps the host's work for a call within that call's limits. Nothing can interrupt Node's crypto or zlib,
 * so work that is not proportional to its input is refused before it begins.
 */

/** The time and the memory that a call has for one service. */
export interface Allowance {
  readonly leftMs: number;
  readonly memoryBytes: number;
  /** Stands for the call's isolate. What the host keeps for it is freed with this object. */
  readonly owner?: object | undefined;
}

const beyond = (message: string): Error =>
  Object.assign(new RangeError(message), { code: 'ERR_OUT_OF_RANGE' });

export function needMemory({ memoryBytes }: Allowance, subject: string, bytes: number): void {
  if (bytes <= memoryBytes) return;
  const [needed, limit] = [bytes, memoryBytes].map((one) => Math.ceil(one / 2 ** 20));
  throw beyond(`${subject} needs ${needed} MB, and the function's memoryMb is ${limit}.`);
}

export function needTime({ leftMs }: Allowance, subject: string, expectedMs: number): void {
  if (expectedMs <= leftMs) return;
  throw beyond(
    `${subject} would take about ${Math.ceil(expectedMs)} ms, ` +
      `and the call has ${Math.floor(leftMs)} ms of its timeoutMs left.`,
  );
}

/** Work of up to this many samples is short enough to be done without an estimate. */
const SAMPLES_UNMEASURED = 4;

function cpuMsOf(work: () => unknown): number {
  const before = process.threadCpuUsage();
  const startMs = performance.now();
  work();
  const { user, system } = process.threadCpuUsage(before);
  const wallMs = performance.now() - startMs;
  // The thread's clock leaves out pauses, but on some systems it is too coarse for a short sample.
  return user + system > 0 ? Math.min(wallMs, (user + system) / 1_000) : wallMs;
}

/** Estimates work that is `samples` times as much as `sample`, by running that. */
export function needTimeFor(
  allowance: Allowance,
  subject: string,
  samples: number,
  sample: () => unknown,
): void {
  if (samples > SAMPLES_UNMEASURED) needTime(allowance, subject, samples * cpuMsOf(sample));
}
