/** Chooses the people who work in a space beside its holder. */
import { listCandidates, putSpace } from '@stormglass/client';
import type { SpaceDetail } from '@stormglass/contract';
import { containing } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../backend/backend.ts';
import { reloadQueries, useRequest } from '../backend/queries.ts';
import { ActionDialog } from '../ui/ActionDialog.tsx';
import { Field } from '../ui/Field.tsx';
import { Notice } from '../ui/Notice.tsx';
import styles from './Spaces.module.css';

interface WorkTogetherProps {
  readonly space: SpaceDetail;
  readonly onClose: () => void;
}

export function WorkTogether({ space: { space, people }, onClose }: WorkTogetherProps) {
  const backend = useBackend();
  const { value: candidates, problem } = useRequest(['candidates', space], () =>
    listCandidates(backend, space),
  );
  const [chosen, setChosen] = useState(people);
  const [searchText, setSearchText] = useState('');
  const matchesSearch = containing(searchText);
  const found = candidates
    ?.filter(({ name }) => matchesSearch(name))
    .toSorted(
      (a, b) =>
        Number(people.includes(b.id)) - Number(people.includes(a.id)) ||
        a.name.localeCompare(b.name),
    );
  async function save() {
    const response = await putSpace(backend, space, { people: chosen });
    await reloadQueries(backend);
    return response.ok ? undefined : response.problem.detail;
  }
  return (
    <ActionDialog title="Work together" action="Save" perform={save} onClose={onClose}>
      <p>
        The people you tick can change and run everything here. They find it among their spaces.
      </p>
      <Field
        label="Find a person"
        placeholder="Find a person"
        isLabelHidden
        autoFocus
        value={searchText}
        onChange={setSearchText}
      />
      {problem !== undefined && <Notice tone="danger">{problem.detail}</Notice>}
      <ul className={styles['list']} data-long aria-label="People">
        {found?.map(({ id, name }) => (
          <li key={id}>
            <label>
              <input
                type="checkbox"
                checked={chosen.includes(id)}
                onChange={({ target }) =>
                  setChosen(target.checked ? [...chosen, id] : chosen.filter((one) => one !== id))
                }
              />
              <strong>{name}</strong>
            </label>
          </li>
        ))}
        {found?.length === 0 && (
          <li className={styles['none']}>
            {searchText === ''
              ? 'Nobody else has the role Edit yet.'
              : 'Nobody with the role Edit has this name.'}
          </li>
        )}
      </ul>
    </ActionDialog>
  );
}
