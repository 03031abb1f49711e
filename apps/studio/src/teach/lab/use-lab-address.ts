/**
 * Keeps the open experiment and the address in step. The address holds the link. The history entry holds
 * the rest (other interleavings, consent, an experiment too large for a link), so Back and a reload lose
 * nothing.
 */
import { experiment as experimentSchema } from '@stormglass/contract/lab';
import { useLayoutEffect, useState } from 'react';
import { lessonAddress } from '../../base/address/addresses.ts';
import { simulator } from '../../base/backend/simulator/simulator.ts';
import { labStore, openExperiment, type OpenLab } from './lab-store.ts';
import { decodeLink, isLabLink } from './link/decode-link.ts';
import { encodeLink } from './link/encode-link.ts';
import { deposit } from './start/deposit.ts';
import { idOfExample, labExamples, loadExample } from './start/examples.ts';

type AddressState =
  | { readonly status: 'reading' | 'read' }
  | { readonly status: 'failed'; readonly detail: string };

/** Safari refuses more than 100 changes of the address in 30 seconds. */
const WRITE_INTERVAL_MS = 320;
/** A change is drawn before its link is compressed. */
const DRAW_MS = 50;

/** Only this page can write a history entry's state, so a link cannot bring its own consent. */
function savedLab(): OpenLab | undefined {
  const state: { readonly lab?: OpenLab; readonly hash?: string } | null = history.state;
  const lab = state?.hash === location.hash ? state.lab : undefined;
  if (lab === undefined || !experimentSchema.safeParse(lab.experiment).success) return undefined;
  // A stored interleaving may be its schedule alone.
  return {
    ...lab,
    ways: lab.ways.map((interleaving) =>
      typeof interleaving === 'string' ? { schedule: interleaving } : interleaving,
    ),
  };
}

/** A lesson names itself in the query of its link. */
function lessonOrigin(): OpenLab['origin'] {
  const { lesson, step } = Object.fromEntries(new URLSearchParams(location.search));
  return lesson === undefined ? {} : { lessonHref: lessonAddress(lesson, step) };
}

/** Whether the address names a DAG, a function or a run on the server. */
const namesSubject = (): boolean =>
  ['dag', 'function', 'run'].some((name) => new URLSearchParams(location.search).has(name));

const openDeposit = (): void => openExperiment(deposit, { isTrusted: true });

/** They say how the Lab is shown, and not what it has open. */
const KEPT_FIELDS = ['present', 'lecture', 'item'];
const MANY_MAX = 40;

/** Opens the example that the fragment names. Resolves to the reason if it cannot. */
async function openNamedExample(fields: URLSearchParams): Promise<string | undefined> {
  const [id, many] = [fields.get('example'), fields.get('many')];
  const example = labExamples.find((candidate) => idOfExample(candidate) === id);
  if (example === undefined)
    return `The Lab has no example "${id}". It has ${labExamples.map(idOfExample).join(', ')}.`;
  const count = many === null ? undefined : Number(many);
  if (count !== undefined && !(Number.isInteger(count) && count >= 2 && count <= MANY_MAX))
    return `"many" takes a number from 2 to ${MANY_MAX}, not "${many}".`;
  return loadExample(example, count).then(
    () => undefined,
    () => 'This example needs the network. Connect and reload the page.',
  );
}

function followAddress(hasServer: boolean, onState: (state: AddressState) => void): () => void {
  const { pathname } = location;
  const stopped = new AbortController();
  let navigations = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let writtenAtMs = Number.NEGATIVE_INFINITY;
  const isCurrent = (navigation: number) =>
    navigation === navigations && !stopped.signal.aborted && location.pathname === pathname;

  async function read() {
    const saved = savedLab();
    if (saved !== undefined && saved.id === labStore.getState().open?.id) return;
    const navigation = (navigations += 1);
    const hasLink = saved === undefined && isLabLink(location.hash);
    labStore.setState({ open: saved });
    const named = new URLSearchParams(location.hash.slice(1));
    if (saved === undefined && named.has('example')) {
      onState({ status: 'reading' });
      const detail = await openNamedExample(named);
      if (!isCurrent(navigation)) return;
      if (detail !== undefined) openDeposit();
      onState(detail === undefined ? { status: 'read' } : { status: 'failed', detail });
      return;
    }
    onState({ status: hasLink ? 'reading' : 'read' });
    if (saved === undefined && !hasLink && !(hasServer && namesSubject())) openDeposit();
    if (!hasLink) return;
    const decoded = await decodeLink(location.hash);
    if (!isCurrent(navigation)) return;
    if (decoded.ok) openExperiment(decoded.value, { isTrusted: false, origin: lessonOrigin() });
    else openDeposit();
    onState(decoded.ok ? { status: 'read' } : { status: 'failed', detail: decoded.reason });
  }

  async function write() {
    timer = undefined;
    writtenAtMs = performance.now();
    const navigation = navigations;
    const { open: lab } = labStore.getState();
    // The plain address stands for the first example, until the user changes that.
    if (lab === undefined || lab.experiment === deposit) return;
    const link = await encodeLink(lab.experiment);
    const hash = link.ok ? link.hash : '';
    if (!isCurrent(navigation)) return;
    const query = new URLSearchParams(location.search);
    const kept = new URLSearchParams([...query].filter(([name]) => KEPT_FIELDS.includes(name)));
    const address = `${pathname}${kept.size > 0 ? `?${kept}` : ''}${hash}`;
    for (const name of KEPT_FIELDS) query.delete(name);
    // The first example and each other experiment keep their own entry, so that Back returns to them.
    const isAtStart = query.size === 0 && location.hash === '' && history.state === null;
    const isAnother = (savedLab() ?? lab).id !== lab.id;
    history[isAtStart || isAnother ? 'pushState' : 'replaceState']({ lab, hash }, '', address);
  }

  const unsubscribe = labStore.subscribe(({ open }, { open: before }) => {
    // An experiment's rule may have changed the built-ins of its worker.
    if (before !== undefined && before.id !== open?.id) simulator.close();
    if (open !== undefined)
      timer ??= setTimeout(
        () => void write(),
        Math.max(DRAW_MS, writtenAtMs + WRITE_INTERVAL_MS - performance.now()),
      );
  });
  for (const type of ['popstate', 'pushState'])
    window.addEventListener(type, () => void read(), { signal: stopped.signal });
  void read();
  return () => {
    stopped.abort();
    clearTimeout(timer);
    unsubscribe();
    labStore.setState({ open: undefined });
  };
}

export function useLabAddress(hasServer: boolean): AddressState {
  const [state, setState] = useState<AddressState>({ status: 'reading' });
  useLayoutEffect(() => followAddress(hasServer, setState), [hasServer]);
  return state;
}
