/**
 * Runs the workload of the published evaluation and measures the metadata of versions: of every key
 * that was written, as storage has it right after the last execution, and of everything that was
 * sent to caches on the way.
 */
import type { Capsule, ConsistencyLevel } from '@stormglass/core';
import { answersOfGet, type MessageOf, type RegistrationPace } from '@stormglass/runtime';
import { type Planted, runSimulation, type Scenario } from '@stormglass/simulator';
import { publishedWorkload, type WorkloadOptions } from '../anomalies/published-workload.ts';
import { MetadataMeter, type MetadataSize } from './metadata-of.ts';

export interface MeasuredMetadata {
  readonly stored: readonly MetadataSize[];
  readonly sent: readonly MetadataSize[];
  readonly virtualMs: number;
}

export interface MeasureOptions {
  readonly workload: WorkloadOptions;
  readonly level: ConsistencyLevel;
  readonly pace: RegistrationPace;
  readonly onFinished?: (() => void) | undefined;
}

const TURNS_MAX = 100_000_000;
const PROBE = 'client';
/** More than a scan of a simulated disk takes. */
const SCAN_MS = 100;

export async function measureMetadata(options: MeasureOptions): Promise<MeasuredMetadata> {
  const { workload, level, pace, onFinished } = options;
  const published = publishedWorkload(workload, level).scenario;
  // Storage drops no dependency during the first lease after a start.
  const waits = { do: 'wait', durationMs: Math.min(pace.leaseMs, MAX_WAIT_MS) + 1_000 } as const;
  const clients = published.clients.map((steps) => [waits, ...steps]);
  const scenario: Scenario = { ...published, clients, pace };
  const meter = new MetadataMeter();
  const sent: MetadataSize[] = [];
  const stored: MetadataSize[] = [];
  const scans: (() => void)[] = [];
  const watched = watchStorage({
    onSent: (capsule) => sent.push(meter.sizeOf(capsule)),
    onScanned: ({ entries }) => {
      for (const [, capsule] of entries) stored.push(meter.sizeOf(capsule));
    },
    scans,
  });
  let left = workload.executions;
  const over = Promise.withResolvers<undefined>();
  const { virtualMs } = await runSimulation(workload.seed, scenario, {
    isStrict: false,
    turnsMax: TURNS_MAX,
    recordsRest: false,
    plant: () => ({ interceptStorage: watched }),
    onEvent: (event) => {
      if (event.kind !== 'invocation.finished') return;
      left -= 1;
      onFinished?.();
      if (left > 0) return;
      for (const scan of scans) scan();
      over.resolve(undefined);
    },
    steer: async ({ wait }) => {
      await over.promise;
      await wait(SCAN_MS);
    },
  });
  return { stored, sent, virtualMs };
}

const MAX_WAIT_MS = 60_000;

/** Intercepts the versions that storage nodes send to caches, and adds one trigger per node to `scans`. */
function watchStorage(watch: {
  readonly onSent: (capsule: Capsule) => void;
  readonly onScanned: (scanned: MessageOf<'storage.scan-result'>) => void;
  readonly scans: (() => void)[];
}): NonNullable<Planted['interceptStorage']> {
  const scan: MessageOf<'storage.scan'> = {
    type: 'storage.scan',
    request: 0,
    from: PROBE,
    keyspace: 'user',
    prefix: '',
    limit: Number.MAX_SAFE_INTEGER - 1,
  };
  return (ports) => {
    let scanAfter: ((after?: string) => void) | undefined;
    return {
      ports: {
        ...ports,
        transport: {
          send: (to, message) => {
            if (message.type === 'storage.scan-result' && to === PROBE && message.request === 0) {
              watch.onScanned(message);
              if (!message.complete) scanAfter?.(message.entries.at(-1)?.[0]);
              return;
            }
            if (message.type === 'cache.update') watch.onSent(message.capsule);
            if (message.type === 'storage.get-result')
              for (const { found } of answersOfGet(message))
                if (found !== 'absent') watch.onSent(found);
            ports.transport.send(to, message);
          },
        },
      },
      receive: (message, pass) => {
        if (scanAfter === undefined) {
          scanAfter = (after) => pass({ ...scan, after });
          watch.scans.push(scanAfter);
        }
        pass(message);
      },
    };
  };
}
