/**
 * Measures the CPU time that a call to one machine costs the controller, while nobody watches.
 */
import { type BenchRequest, drive } from '../harness/closed-loop.ts';
import type { ChildServer } from '../harness/child-server.ts';
import { quantile } from '../harness/measure.ts';
import { cpuNs, mainThreadCpuNs } from '../harness/process-usage.ts';

/** Medians of the rounds. Each ratio is to `ownUs` of its round. */
export interface ControllerCost {
  /** In the thread of the server that takes the call. */
  readonly ownUs: number;
  /** The controller's server thread, and its whole process, which has the history's thread. */
  readonly threadRatio: number;
  readonly processRatio: number;
}

export async function measureControllerCost(
  { controller, other }: Readonly<Record<'controller' | 'other', ChildServer>>,
  request: BenchRequest,
  {
    rounds,
    ...load
  }: { readonly rounds: number; readonly clients: number; readonly seconds: number },
): Promise<ControllerCost> {
  const read = () => ({
    own: mainThreadCpuNs(other.pid),
    thread: mainThreadCpuNs(controller.pid),
    process: cpuNs(controller.pid),
  });
  const taken: ControllerCost[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const before = read();
    const { calls } = await drive(other.url, request, load);
    const after = read();
    const ownNs = after.own - before.own;
    taken.push({
      ownUs: ownNs / 1_000 / calls,
      threadRatio: (after.thread - before.thread) / ownNs,
      processRatio: (after.process - before.process) / ownNs,
    });
  }
  const medianOf = (field: keyof ControllerCost): number =>
    quantile(
      taken.map((one) => one[field]).toSorted((a, b) => a - b),
      0.5,
    );
  return {
    ownUs: medianOf('ownUs'),
    threadRatio: medianOf('threadRatio'),
    processRatio: medianOf('processRatio'),
  };
}
