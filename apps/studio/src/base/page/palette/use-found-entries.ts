/**
 * Palette entries from a search on the backend: keys, and runs by id, input or result.
 */
import { getInvocation, listInvocations, listKeys, queryText } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { use, useEffect, useState } from 'react';
import { navigate } from 'wouter/use-browser-location';
import { keyAddress, listedRunAddress, runsAddress } from '../../address/addresses.ts';
import { inThisSpace } from '../../address/space-address.ts';
import { type Backend, nowOf, BackendContext } from '../../backend/backend.ts';
import { TYPING_PAUSE_MS } from '../FilterField.tsx';
import { markWordsOf } from '../../text/mark-words.ts';
import { inputText, outputText } from '../../text/run-texts.ts';
import { findMarkedRun, searchRuns } from '../../backend/search-runs.ts';
import { timeText } from '../../text/time-text.ts';
import { keepPresenting } from '../../address/keep-presenting.ts';
import type { PaletteEntry } from './palette-entries.ts';
import { runLabelOf } from '../../text/run-label.ts';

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
  run: () => keepPresenting(navigate, inThisSpace(href)),
});

const runEntry = (backend: Backend, run: InvocationStatus): PaletteEntry => ({
  ...entryTo(
    listedRunAddress(run),
    'run',
    `${timeText(run.startedAt, nowOf(backend))} ${run.name === undefined ? (run.dag ?? run.function) : runLabelOf(run).text} · ${inputText(run)} → ${outputText(run)}`,
  ),
  marks: markWordsOf(run),
});

/** Marks cost the server a search, so only the runs that are shown get them. */
const runEntries = (backend: Backend, runs: readonly InvocationStatus[]): Promise<Found> =>
  Promise.all(
    runs.map(async (run) => {
      const marked = await findMarkedRun(backend, run);
      return runEntry(backend, (marked.ok ? marked.value : null) ?? run);
    }),
  );

async function findKeys(backend: Backend, contains: string): Promise<Found> {
  const response = await listKeys(backend, { contains, limit: FOUND_MAX });
  if (!response.ok) return [];
  const found = response.value.keys.map(({ key }) => entryTo(keyAddress(key), 'key', key));
  if (response.value.cursor === undefined) return found;
  return [
    ...found,
    entryTo(`/keys${queryText({ contains })}`, 'key', 'All keys that contain this'),
  ];
}

async function findRuns(
  backend: Backend,
  filter: 'name' | 'argument' | 'result',
  text: string,
): Promise<Found> {
  const response = await searchRuns(backend, { [filter]: text, limit: SEARCHED_RUNS });
  if (!response.ok) return [];
  const { invocations, cursor } = response.value;
  const found = await runEntries(backend, invocations.slice(0, FOUND_MAX));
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

async function findById(backend: Backend, text: string): Promise<Found> {
  if (!/^[\da-z]{8,}$/u.test(text)) return [];
  const recent = await listInvocations(backend, { limit: RECENT_RUNS });
  const found = recent.ok
    ? recent.value.invocations.filter(({ invocation }) => invocation.endsWith(text))
    : [];
  if (found.length > 0) return runEntries(backend, found);
  const response = await getInvocation(backend, text);
  return response.ok ? runEntries(backend, [response.value]) : [];
}

async function find(backend: Backend, text: string): Promise<Found> {
  const found = await Promise.all([
    findById(backend, text.replace(/^…/u, '')),
    findRuns(backend, 'name', text),
    findKeys(backend, text),
    findRuns(backend, 'argument', text),
    findRuns(backend, 'result', text),
  ]);
  return [...new Map(found.flat().map((entry) => [entry.id, entry])).values()];
}

/** `undefined` until the search for this text has finished. */
export function useFoundEntries(text: string): Found | undefined {
  const backend = use(BackendContext);
  const [last, setLast] = useState<{ readonly text: string; readonly found: Found }>();
  useEffect(() => {
    if (text === '' || backend === undefined) return undefined;
    let isCurrent = true;
    const timer = setTimeout(() => {
      void find(backend, text).then((found) => {
        if (isCurrent) setLast({ text, found });
      });
    }, TYPING_PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [backend, text]);
  if (backend === undefined) return [];
  return last?.text === text ? last.found : undefined;
}
