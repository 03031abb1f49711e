/** An interleaving of the Lab on the fixed stage. Pure. */
import { coversVersion } from '@stormglass/contract';
import {
  type Experiment,
  isKeptAttempt,
  type LabAccess,
  type PlayResult,
  type Verdict,
} from '@stormglass/contract/lab';
import { valueText } from '@stormglass/contract/text/short-value';
import { type ConsistencyLevel, levelTraits } from '@stormglass/core';
import { markOfAccess, originWords } from '../../base/run/marks/read-outcome.ts';
import type {
  CardFrame,
  StageCopy,
  StageFrame,
  StageLine,
  StageMessage,
  StageTrip,
} from '../../base/story-stage/stage-frame.ts';
import { layOutStage, type StageLayout } from '../../base/story-stage/stage-layout.ts';
import { previewOfCopy } from '../../teach/lab/picture/lab-floors.ts';
import { actorsOf } from '../../teach/lab/play/actors.ts';
import { isRead } from '../../teach/lab/play/cells.ts';

/** One interleaving at one level. */
export interface Showing {
  readonly level: ConsistencyLevel;
  /** The play before the first step, and after each step that changes the stage. */
  readonly plays: readonly PlayResult[];
  readonly last: PlayResult;
}

type Place = Pick<LabAccess, 'run' | 'node' | 'worker'>;

const cardIdOf = ({ run, node, worker }: Place): string => `${run}.${node}@${worker}`;

const keptAccessesOf = ({ accesses, runs }: PlayResult): LabAccess[] =>
  accesses.filter((access) =>
    runs.some((run) => run.name === access.run && isKeptAttempt(run, access)),
  );

function recordOf({ records }: PlayResult, { seq = 0 }: LabAccess) {
  const record = records[seq - 1];
  return record?.kind === 'cache.read' || record?.kind === 'cache.write' ? record : undefined;
}

const textOfValues = ({ value, siblings }: { value?: unknown; siblings: unknown[] }): string =>
  (siblings.length > 1 ? siblings : [value]).map((each) => valueText(each)).join(' | ');

export function labLayoutOf(experiment: Experiment, showings: readonly Showing[]): StageLayout {
  const plays = showings.flatMap((showing) => showing.plays);
  const actors = showings.flatMap(({ last }) => actorsOf(experiment, last));
  const places = [
    ...plays.flatMap(({ accesses }) => accesses),
    ...actors.flatMap(({ run, node, worker }) => (worker ? { run: run.name, node, worker } : [])),
  ];
  const cards = [...new Map(places.map((place) => [cardIdOf(place), place]))];
  const edges = cards.flatMap(([from, sender]) =>
    cards.flatMap(([to, { run, node }]) => {
      const { dag } = actors.find((actor) => actor.run.name === run) ?? {};
      const isEdge = dag?.edges.some((edge) => edge.from === sender.node && edge.to === node);
      return run === sender.run && isEdge ? [[from, to] as const] : [];
    }),
  );
  const copies = plays.flatMap((play) => play.copies);
  const layout = layOutStage(
    {
      cards: cards.map(([id, { run, node, worker }]) => ({ id, person: run, name: node, worker })),
      edges,
      cached: copies.flatMap(({ place, key }) =>
        experiment.workers.includes(place) ? { worker: place, key } : [],
      ),
      tiles: [...new Set(plays.flatMap(({ keys }) => keys.map(({ key }) => key)))],
      hasVectors: showings.some(({ level }) => levelTraits[level].isCausal),
      hasVerdict: false,
    },
    actors.map(({ run }) => run.name),
  );
  if (layout.columns.every(({ isFolded }) => !isFolded)) return layout;
  // An arrow stands at the middle of its card, where it could seem to come from another folded row.
  const columns = layout.columns.map((column) => ({
    ...column,
    cards: column.cards.map((card) =>
      card.entry === 'top' ? card : { ...card, entry: undefined },
    ),
  }));
  return { ...layout, columns };
}

function cardsOf(layout: StageLayout, last: PlayResult, play: PlayResult, before?: PlayResult) {
  const [done, coming] = [keptAccessesOf(play), keptAccessesOf(last)];
  const earlier = before ? keptAccessesOf(before) : [];
  const cards = new Map<string, CardFrame>();
  for (const { id, person } of layout.columns.flatMap((column) => column.cards)) {
    const isHere = (access: LabAccess) => cardIdOf(access) === id;
    const own = done.filter(isHere);
    const lines = [...own, ...coming.filter(isHere).slice(own.length)].map(
      (access, at): StageLine => {
        const { operation, key } = access;
        const pieces = [
          [operation === 'argument' ? 'get' : operation, 'call'],
          [key, ''],
        ] as const;
        if (at >= own.length) return { pieces, status: 'ahead' };
        const record = recordOf(play, access);
        const other = earlier.filter(isHere)[at];
        const value = textOfValues(access);
        const was = other?.key === key ? textOfValues(other) : value;
        return {
          pieces,
          status: 'done',
          mark: record && markOfAccess(record),
          value,
          was: was === value ? undefined : was,
        };
      },
    );
    const attempts = play.runs.find(({ name }) => name === person)?.attempts ?? 1;
    cards.set(id, {
      lines,
      focus: Math.max(0, own.length - 1),
      isCurrent: own.length > 0 && own.at(-1) === done.at(-1),
      state: attempts > 1 ? { text: `attempt ${attempts}`, tone: 'warn' } : undefined,
    });
  }
  return cards;
}

/** @param before the end of the same interleaving at the first level, whose other values are struck out */
export function labFrameOf(
  layout: StageLayout,
  { level, last }: Showing,
  play: PlayResult,
  before?: PlayResult,
): StageFrame {
  const { isCausal } = levelTraits[level];
  const hasEntries = (version: object) => isCausal && Object.keys(version).length > 0;
  const caches = new Map<string, Map<string, StageCopy>>();
  for (const copy of play.copies) {
    const { place, key, version, siblings } = copy;
    const stored = play.keys.find((candidate) => candidate.key === key)?.version;
    const held = caches.get(place) ?? new Map<string, StageCopy>();
    held.set(key, {
      value: previewOfCopy(copy),
      isStale: stored !== undefined && !coversVersion(version, stored),
      version: hasEntries(version) ? { version, siblings, stored, holder: place } : undefined,
    });
    caches.set(place, held);
  }
  const waiting = [...play.choices, ...play.held].flatMap(({ move, cargo = [] }) =>
    move.kind === 'push'
      ? cargo
          .filter(({ key }) => caches.get(move.worker)?.get(key)?.isStale)
          .map((copy): StageMessage => ({
            worker: move.worker,
            key: copy.key,
            value: previewOfCopy(copy),
            mark: 'update',
            to: 'cache',
            isHeld: true,
          }))
      : [],
  );
  return {
    cards: cardsOf(layout, last, play, before),
    caches,
    deadWorkers: [],
    tiles: new Map(
      play.keys.map((stored) => {
        const { key, version, siblings } = stored;
        const shown = { version, siblings: siblings.length, holder: 'store' };
        return [
          key,
          { value: textOfValues(stored), version: hasEntries(version) ? shown : undefined },
        ];
      }),
    ),
    messages: waiting,
  };
}

/** The movement of the play's last step. `undefined` if that step shows nothing on the stage. */
export function labTripOf(play: PlayResult): StageTrip | undefined {
  const step = play.steps.at(-1);
  if (step === undefined || step.status === 'skipped') return undefined;
  const id = String(play.steps.length);
  const { move, cargo = [], recordsFrom, recordsTo } = step;
  const messages: StageMessage[] = [];
  if (move.kind === 'push')
    for (const copy of cargo) {
      const [worker, value] = [move.worker, previewOfCopy(copy)];
      messages.push({ worker, key: copy.key, value, mark: 'update', to: 'cache' });
    }
  for (const record of play.records.slice(recordsFrom, recordsTo)) {
    if (record.kind !== 'storage.merged') continue;
    const write = play.accesses.findLast(
      (access) => !isRead(access) && access.key === record.key && access.run === record.invocation,
    );
    if (write === undefined) continue;
    const { worker, key } = write;
    const [value, card] = [textOfValues(write), cardIdOf(write)];
    messages.push({ worker, key, value, mark: 'write', to: 'store', card });
  }
  const access = play.accesses.findLast((candidate) => candidate.step === play.steps.length);
  if (access === undefined) return messages.length > 0 ? { id, messages } : undefined;
  const record = recordOf(play, access);
  const outcome = record?.kind === 'cache.read' ? record.outcome : undefined;
  const { worker, key } = access;
  if (outcome === 'miss')
    messages.push({ worker, key, value: textOfValues(access), mark: 'miss', to: 'cache' });
  const kind = !isRead(access) ? 'write' : outcome === 'hit' ? 'hit' : 'miss';
  return { id, messages, access: { card: cardIdOf(access), worker, kind } };
}

type AccessSentence = readonly [start: string, key: string, end: string];

const DESCRIBED_ACCESSES_MAX = 2;

/** Sentences for the last accesses that the broken rule has looked at, with their results in this play. */
export function accessSentencesOf(play: PlayResult, { witnesses }: Verdict): AccessSentence[] {
  const kept = keptAccessesOf(play);
  const named = kept.filter(({ run, node, key, operation }) =>
    witnesses.some(
      ({ access, ...witness }) =>
        access?.run === run &&
        access.node === node &&
        access.operation === operation &&
        witness.key === key,
    ),
  );
  return (named.length > 0 ? named : kept).slice(-DESCRIBED_ACCESSES_MAX).map((access) => {
    const { run, node, key, worker } = access;
    const isShared = kept.some((other) => other.node === node && other.run !== run);
    const who = `${isShared ? `${run}’s` : 'the'} function ${node}, on worker ${worker},`;
    if (!isRead(access)) return [`${who} writes ${textOfValues(access)} to `, key, '.'];
    const record = recordOf(play, access);
    const origin = record ? `, from ${originWords(record)}` : '';
    return [`${who} reads `, key, ` and gets ${textOfValues(access)}${origin}.`];
  });
}
