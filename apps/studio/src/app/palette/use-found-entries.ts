/**
 * Palette entries from a search on the backend: keys, and runs by id, input or result.
 */
import type { InvocationStatus } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { navigate } from 'wouter/use-browser-location';
import { getInvocation, listInvocations } from '../../api/invocations.ts';
import { listKeys } from '../../api/keys.ts';
import { queryText } from '../../api/query.ts';
import { keyAddress } from '../../keys/key-address.ts';
import { TYPING_PAUSE_MS } from '../../page/FilterField.tsx';
import { inputFilterOf, inputText, outputText } from '../../runs/run-texts.ts';
import { listedRunAddress, runsAddress } from '../../runs/runs-address.ts';
import { searchRuns } from '../../runs/search-runs.ts';
import { timeText } from '../../runs/time-text.ts';
import { keepPresenting } from '../keep-presenting.ts';
import type { PaletteEntry } from './palette-entries.ts';

const FOUND_MAX = 5;
/** More than are shown, because `searchRuns` drops matches on a mere prefix of a number. */
const SEARCHED_RUNS = 50;
/** How many of the newest runs are searched for an id suffix. */
const RECENT_RUNS = 200;

type Found = readonly PaletteEntry[];

const entryTo = (href: string, kind: 'run' | 'key', title: string): PaletteEntry => ({
  id: href,
  kind,
  title,
  run: () => keepPresenting(navigate, href),
});

const runEntry = (run: InvocationStatus) =>
  entryTo(
    listedRunAddress(run),
    'run',
    `${timeText(run.startedAt)} ${run.dag ?? run.function} · ${inputText(run)} → ${outputText(run)}`,
  );

async function findKeys(contains: string): Promise<Found> {
  const answer = await listKeys({ contains, limit: FOUND_MAX });
  if (!answer.ok) return [];
  const found = answer.value.keys.map(({ key }) => entryTo(keyAddress(key), 'key', key));
  if (answer.value.cursor === undefined) return found;
  return [
    ...found,
    entryTo(`/keys${queryText({ contains })}`, 'key', 'All keys that contain this'),
  ];
}

async function findRuns(filter: 'argument' | 'result', text: string): Promise<Found> {
  const answer = await searchRuns({ [filter]: text, limit: SEARCHED_RUNS });
  if (!answer.ok) return [];
  const { invocations, cursor } = answer.value;
  const found = invocations.slice(0, FOUND_MAX).map(runEntry);
  if (cursor === undefined && invocations.length <= FOUND_MAX) return found;
  return [
    ...found,
    entryTo(
      runsAddress({ [filter]: text }),
      'run',
      `All runs with this ${filter === 'argument' ? 'input' : filter}`,
    ),
  ];
}

async function findById(text: string): Promise<Found> {
  if (!/^[\da-z]{8,}$/u.test(text)) return [];
  const recent = await listInvocations({ limit: RECENT_RUNS });
  const found = recent.ok
    ? recent.value.invocations.filter(({ invocation }) => invocation.endsWith(text))
    : [];
  if (found.length > 0) return found.map(runEntry);
  const answer = await getInvocation(text);
  return answer.ok ? [runEntry(answer.value)] : [];
}

async function find(text: string): Promise<Found> {
  const found = await Promise.all([
    findById(text.replace(/^…/u, '')),
    findKeys(text),
    findRuns('argument', inputFilterOf(text)),
    findRuns('result', text),
  ]);
  return [...new Map(found.flat().map((entry) => [entry.id, entry])).values()];
}

/** `undefined` until the search for this text has finished. */
export function useFoundEntries(text: string): Found | undefined {
  const [last, setLast] = useState<{ readonly text: string; readonly found: Found }>();
  useEffect(() => {
    if (text === '') return undefined;
    let isCurrent = true;
    const timer = setTimeout(() => {
      void find(text).then((found) => {
        if (isCurrent) setLast({ text, found });
      });
    }, TYPING_PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [text]);
  return last?.text === text ? last.found : undefined;
}
