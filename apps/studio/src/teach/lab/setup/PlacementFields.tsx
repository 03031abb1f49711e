/** The worker of each node of one run. A node that is left open is varied by a search. */
import type { Experiment, LabDag } from '@stormglass/contract/lab';
import { Select } from '../../../base/ui/Select.tsx';

type Placement = Experiment['placement'];

const LISTED_MAX = 50;
/** No worker can have this name. */
export const ANY_WORKER = 'Any worker';

export const workerChoices = (workers: readonly string[]) =>
  [ANY_WORKER, ...workers].map((id) => ({ id, label: id }));

interface PlacementFieldsProps {
  readonly dag: LabDag;
  readonly workers: readonly string[];
  readonly placement: Placement | undefined;
  readonly onChange: (placement: Placement) => void;
}

export function PlacementFields({ dag, workers, placement = {}, onChange }: PlacementFieldsProps) {
  const placed = new Map(Object.entries(placement));
  const place = (node: string, worker: string) =>
    onChange(
      Object.fromEntries([...placed.set(node, worker)].filter(([, at]) => at !== ANY_WORKER)),
    );
  return (
    <>
      {dag.nodes.slice(0, LISTED_MAX).map(({ id }) => (
        <Select
          key={id}
          label={`${id} runs on`}
          choices={workerChoices(workers)}
          value={placed.get(id) ?? ANY_WORKER}
          onChange={(worker) => place(id, worker)}
        />
      ))}
      {dag.nodes.length > LISTED_MAX && <p>Place the other nodes under JSON.</p>}
    </>
  );
}
