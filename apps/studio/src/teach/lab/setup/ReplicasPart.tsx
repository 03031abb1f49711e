/** The form for the number of replicas of each key. */
import { LAB_MACHINES_MAX } from '@stormglass/contract/lab';
import { isKey } from '@stormglass/core';
import { useState } from 'react';
import { Field } from '../../../base/ui/Field.tsx';
import { withReplicas } from '../open/with-replicas.ts';
import styles from './Setup.module.css';
import { type PartProps, usePart } from './use-part.ts';

const LISTED_MAX = 20;

function countOf(key: string, text: string): number {
  const count = text.trim() === '' ? 1 : Number(text);
  if (Number.isInteger(count) && count >= 1 && count <= LAB_MACHINES_MAX) return count;
  throw new Error(`The replicas of ${key} must be a whole number from 1 to ${LAB_MACHINES_MAX}.`);
}

export function ReplicasPart({ experiment, onChange }: PartProps) {
  const { data, replicas = [] } = experiment;
  const [filter, setFilter] = useState('');
  const [{ texts }, edit] = usePart(
    () => ({ texts: new Map(replicas.map(({ key, count }) => [key, String(count)])) }),
    (form) =>
      withReplicas(
        experiment,
        Array.from(form.texts, ([key, text]) => [key, countOf(key, text)]),
      ),
    onChange,
  );
  const known = [...[...replicas, ...data].map(({ key }) => key), ...texts.keys()];
  const keys = [...new Set([filter, ...known])].filter((key) => isKey(key) && key.includes(filter));
  return (
    <>
      <Field
        label="Find or add a key"
        isLabelHidden
        placeholder="Find or add a key"
        hint={
          'The number of storage nodes that hold a key, once it has a value. Each node ' +
          'accepts the writes of its own workers, and their gossip waits for your step. ' +
          'Missing nodes are added.'
        }
        value={filter}
        onChange={setFilter}
      />
      <div className={styles['fields']}>
        {keys.slice(0, LISTED_MAX).map((key) => (
          <Field
            key={key}
            label={key}
            placeholder="1"
            value={texts.get(key) ?? ''}
            onChange={(text) => edit({ texts: new Map(texts).set(key, text) })}
          />
        ))}
      </div>
      {keys.length > LISTED_MAX && <p>and {keys.length - LISTED_MAX} more</p>}
    </>
  );
}
