/** The triggers of a DAG that keep a level of their own, which the DAG's level does not reach. */
import { listTriggers } from '@stormglass/client';
import type { ConsistencyLevel, DagName } from '@stormglass/core';
import { triggersAddress } from '../../address/addresses.ts';
import { useBackend } from '../../backend/backend.ts';
import { useRequest } from '../../backend/queries.ts';
import { levelWords } from '../../text/levels.ts';

export function useLevelExceptions(dag: DagName, level: ConsistencyLevel) {
  const backend = useBackend();
  const { value: triggers = [] } = useRequest(['triggers'], () => listTriggers(backend));
  return triggers.flatMap(({ name, dag: target, consistency = level }) =>
    target !== dag || consistency === level
      ? []
      : {
          text: `The trigger ${name} keeps its own level, ${levelWords(consistency)}.`,
          href: triggersAddress({ kind: 'dag', name: dag }, { trigger: name }),
        },
  );
}
