/** The filters of the list of runs. The address holds them under the names that the API has. */
import { listDags, listFunctions, listTriggers } from '@stormglass/client';
import { SlidersHorizontal, X } from 'lucide-react';
import { useState } from 'react';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { type Choice, Select } from '../../base/ui/Select.tsx';
import { FilterField } from '../../base/page/FilterField.tsx';
import { type AddressQuery, changeQuery } from '../../base/address/use-address-query.ts';
import { levels } from '../../base/text/levels.ts';
import { statusWords } from '../../base/text/status-words.ts';
import { nodeFilterNames, nodeFilterText } from './node-filter-text.ts';
import { parseTimeRange, timeRangeText } from './time-range.ts';
import { useOwnFunctions } from '../../base/blocks/use-block-functions.ts';
import page from '../../base/page/Page.module.css';
import styles from './Runs.module.css';

const rareNames = [
  'name',
  'function',
  'trigger',
  'consistency',
  'read',
  'wrote',
  'worker',
  'version',
  'minMs',
  'maxMs',
  'minWorkMs',
  'pinned',
  'retried',
  'dismissed',
];
const markLabels = {
  'lost-update': 'a lost update',
  'write-skew': 'write skew',
  'read-skew': 'read skew',
  'repeated-request': 'an unaccounted request',
  stale: 'a stale read',
  siblings: 'siblings',
  restarted: 'a restart',
};
export const filterNames = [
  'dag',
  'status',
  'from',
  'to',
  'argument',
  'result',
  ...Object.keys(markLabels),
  ...rareNames,
  ...nodeFilterNames,
];

const statusChoices = [
  ...(['succeeded', 'failed', 'cancelled', 'running', 'suspended'] as const).map((id) => ({
    id,
    label: statusWords[id],
  })),
  { id: 'failed,cancelled', label: 'failed or cancelled' },
  { id: 'failed,succeeded', label: 'failed or succeeded' },
];
const yesOrNo = [
  { id: 'true', label: 'yes' },
  { id: 'false', label: 'no' },
];
const levelChoices = levels.map(({ level, words }) => ({ id: level, label: words }));
const nameChoices = (named: readonly { readonly name: string }[] = []) =>
  named.map(({ name }) => ({ id: name, label: name }));

const ANY = '*';
const TIME_HINT = 'Try 10:42, since Mar 3, or 10:40 to 10:45.';

const removeNodeFilter = () =>
  changeQuery(Object.fromEntries(nodeFilterNames.map((name) => [name, undefined])));

interface RunFiltersProps {
  readonly filters: AddressQuery;
  /** The tab of a DAG or a function has no choice of another. */
  readonly isScoped: boolean;
}

export function RunFilters({ filters, isScoped }: RunFiltersProps) {
  const backend = useBackend();
  const dags = useRequest(['dags'], () => listDags(backend)).value;
  const functions = useOwnFunctions(useRequest(['functions'], () => listFunctions(backend)).value);
  const triggers = useRequest(['triggers'], () => listTriggers(backend)).value;
  const rareCount = rareNames.filter(
    (name) => name in filters && !(isScoped && name === 'function'),
  ).length;
  const [isExpanded, setExpanded] = useState(rareCount > 0);
  const nodeText = nodeFilterText(filters);
  const choice = (name: string, known: readonly Choice<string>[]) => {
    const value = filters[name] ?? ANY;
    const choices = [{ id: ANY, label: 'Any' }, ...known];
    if (!choices.some(({ id }) => id === value)) choices.push({ id: value, label: value });
    return {
      value,
      choices,
      onChange: (id: string) => changeQuery({ [name]: id === ANY ? undefined : id }),
    };
  };
  const text = (name: string) => ({
    value: filters[name],
    parse: (typed: string) => ({ [name]: typed }),
  });
  const number = (name: string) => ({
    value: filters[name],
    parse: (typed: string) =>
      Number(typed) >= 0 && Number(typed) <= Number.MAX_SAFE_INTEGER
        ? { [name]: typed.trim() }
        : 'Type a number.',
  });
  return (
    <div role="search" aria-label="Runs" className={styles['filters']}>
      <div className={styles['common']}>
        <FilterField
          label="Time"
          placeholder="10:42, yesterday, last hour"
          value={timeRangeText({ from: filters['from'], to: filters['to'] }, nowOf(backend))}
          parse={(typed) => parseTimeRange(typed, nowOf(backend)) ?? TIME_HINT}
        />
        <FilterField label="Input contains" placeholder="user: 7" {...text('argument')} />
        <FilterField label="Result contains" {...text('result')} />
        <Select label="DAG" isDisabled={isScoped} {...choice('dag', nameChoices(dags))} />
        <Select label="Status" {...choice('status', statusChoices)} />
        <Button aria-expanded={isExpanded} onPress={() => setExpanded(!isExpanded)}>
          <SlidersHorizontal size={14} aria-hidden />
          More filters{rareCount > 0 && ` (${rareCount})`}
        </Button>
      </div>
      <div role="group" aria-label="Only runs with" className={page['line']}>
        <span className={page['quiet']}>Only runs with</span>
        {Object.entries(markLabels).map(([name, label]) => (
          <label key={name} className={page['marked']}>
            <input
              type="checkbox"
              checked={filters[name] === 'true'}
              onChange={({ target }) => changeQuery({ [name]: target.checked || undefined })}
            />
            {label}
          </label>
        ))}
        {nodeText !== undefined && (
          <span className={styles['chip']} data-testid="node-filter">
            {nodeText}
            <IconButton label="Remove the filter by node" onPress={removeNodeFilter}>
              <X size={14} aria-hidden />
            </IconButton>
          </span>
        )}
      </div>
      {isExpanded && (
        <div className={styles['rare']}>
          <FilterField label="Run's name" {...text('name')} />
          <FilterField label="Read the key" {...text('read')} />
          <FilterField label="Wrote the key" {...text('wrote')} />
          <Select
            label="Function alone"
            isDisabled={isScoped}
            {...choice('function', nameChoices(functions))}
          />
          <Select label="Trigger" {...choice('trigger', nameChoices(triggers))} />
          <Select label="Level" {...choice('consistency', levelChoices)} />
          <FilterField label="Worker" {...text('worker')} />
          <FilterField label="Version" {...number('version')} />
          <FilterField label="At least, ms" {...number('minMs')} />
          <FilterField label="At most, ms" {...number('maxMs')} />
          <FilterField label="At least, ms without waits" {...number('minWorkMs')} />
          <Select label="Pinned" {...choice('pinned', yesOrNo)} />
          <Select label="Retried" {...choice('retried', yesOrNo)} />
          <Select label="Dismissed" {...choice('dismissed', yesOrNo)} />
        </div>
      )}
    </div>
  );
}
