/**
 * Defects of a cluster of machines. Each takes away one rule of the engine or of the membership.
 */
import type { Batch, Engine, MachineOptions, StorePosition } from '@stormglass/runtime';
import type { Planted } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

/** An engine that also writes a refused batch if `counts` says so. The store's position stays. */
const lenient =
  (counts: (refused: Batch, position: StorePosition, counted: readonly Batch[]) => boolean) =>
  (engine: Engine): Engine => ({
    ...engine,
    save: async (batches) => {
      const answers = [...(await engine.save(batches))];
      const counted = batches.filter((_, index) => answers[index]);
      for (const [index, batch] of batches.entries()) {
        if (answers[index] === true) continue;
        const position = await engine.confirm(batch.store);
        if (!counts(batch, position, counted)) continue;
        await engine.save([{ ...batch, ...position }]);
        answers[index] = true;
      }
      return answers;
    },
  });

const withOptions =
  (replace: (options: MachineOptions) => Partial<MachineOptions>): Planted['machine'] =>
  (options, create) =>
    create({ ...options, ...replace(options) });

/**
 * Sends a store's last batch of an earlier term beside those of its next term. The engine's contract allows that,
 * although `EngineStores` drops the batches of a store that it has closed.
 */
export const withOldBatches = withOptions(({ engine }) => {
  const last = new Map<string, Batch>();
  const save: Engine['save'] = async (batches) => {
    const old = batches.flatMap((batch) => {
      const before = last.get(batch.store);
      if (before !== undefined && before.term < batch.term) return [before];
      if (batch.entries.length > 0) last.set(batch.store, batch);
      return [];
    });
    return (await engine.save([...batches, ...old])).slice(0, batches.length);
  };
  return { engine: { ...engine, save } };
});

/** Every report says that the machine's nodes have nothing left of any ended machine. */
const settledAtOnce = withOptions(({ engine }) => ({
  engine: {
    ...engine,
    beat: (member, report) =>
      engine.beat(member, report.replace(/"settledEpoch":\d+/u, '"settledEpoch":1000000')),
  },
}));

/** The range of a machine's ordinals begins at a multiple of this. */
const ORDINALS = 1_000;

const plainOrdinals = withOptions(({ ports }) => ({
  ports: {
    ...ports,
    transport: {
      send: (to, message) =>
        ports.transport.send(
          to,
          // Only these commits can meet another of their invocation, and none follows them.
          message.type === 'storage.commit' && message.idempotentResult !== undefined
            ? { ...message, ordinal: message.ordinal % ORDINALS }
            : message,
        ),
    },
  },
}));

/** Sends each tied batch in a statement of its own, one after another. */
const withoutTies = withOptions(({ engine }) => {
  const save: Engine['save'] = async (batches) => {
    if (batches.every(({ tie }) => tie === undefined)) return engine.save(batches);
    const counted: boolean[] = [];
    for (const batch of batches) counted.push(...(await engine.save([batch])));
    return counted;
  };
  return { engine: { ...engine, save } };
});

const onMachines = { level: 'causal', hasMachines: true, isRare: true } as const;

export const machineDefects: readonly Defect[] = [
  {
    ...onMachines,
    name: 'no-fence',
    source: 'ENG4',
    what: 'the engine takes a batch of an earlier term',
    plant: () => ({ engine: lenient((batch, { term }) => batch.term < term) }),
  },
  {
    ...onMachines,
    name: 'no-batch-number',
    source: 'ENG2',
    what: 'the engine takes a late try of a batch after later batches',
    plant: () => ({ engine: lenient((batch, { term }) => batch.term === term) }),
  },
  {
    ...onMachines,
    name: 'batch-by-store',
    source: 'ENG4',
    what: "an earlier term's batch counts if one of the same store in its statement does",
    plant: () => ({
      machine: withOldBatches,
      engine: lenient((batch, _, counted) => counted.some(({ store }) => store === batch.store)),
    }),
  },
  {
    ...onMachines,
    name: 'torn-tie',
    source: 'ENG6',
    what: 'tied batches go in separate statements',
    plant: () => ({ machine: withoutTies }),
  },
  {
    ...onMachines,
    name: 'unfenced-tie',
    source: 'ENG6',
    what: 'the engine takes tied batches of an earlier term',
    plant: () => ({
      engine: lenient((batch, { term }) => batch.tie !== undefined && batch.term < term),
    }),
  },
  {
    ...onMachines,
    name: 'no-suspension',
    source: 'leases',
    what: 'a machine keeps serving without a lease',
    plant: () => ({
      machine: (options, create) => Object.assign(create(options), { hasLease: () => true }),
    }),
  },
  {
    ...onMachines,
    name: 'early-number',
    source: 'free numbers',
    what: "a machine's number is reused while commits of its last owner are in progress",
    plant: () => ({ machine: settledAtOnce }),
  },
  {
    ...onMachines,
    name: 'commit-without-machine',
    source: 'accepted invocations',
    what: 'two runs of an accepted invocation share a commit id',
    hasServices: true,
    plant: () => ({ machine: plainOrdinals }),
  },
];
