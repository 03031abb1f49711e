/**
 * Forgets keys and runs in one space (docs/operating/forgetting.md), on the controller.
 *
 * The keys go first, so that no run can read them after the search for their readers. The runs that it finds
 * are saved before any is erased: a repeated search would miss those whose links are gone.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { EventRecord, ForgetBody, Forgotten } from '@stormglass/contract';
import { type ForgetIntent, RECORDS, recordOf, type SpaceControl } from '@stormglass/control';
import {
  fail,
  type Failure,
  hasValue,
  type InvocationId,
  type Key,
  KEY_PAGE_SIZE_MAX,
  type KeyIndex,
  oneAtATime,
  type Position,
  positionOf,
  type Result,
  succeed,
} from '@stormglass/core';
import {
  type IndexRows,
  isLateKind,
  isLinked,
  linksOf,
  matcherOf,
  type RunHistory,
  Touches,
} from '@stormglass/history';
import { turns } from '@stormglass/node';
import { CLOCK_OFF_MS_MIN, type Codec, failureOfRefusal, StoreRefusal } from '@stormglass/runtime';
import { type Cluster, eventOriginMs } from '../../adapters/cluster/cluster.ts';
import { closureOf } from './run-closure.ts';
import { historyRequestOf } from '../../data/purge.ts';
import { countsOf } from './run-counts.ts';

const { prefix: INTENT_KEY, schema } = RECORDS.forgetIntent;
const KEYS_AT_ONCE = 100;
/** One message to a storage node names so many runs. */
const RUNS_AT_ONCE = 20_000;

/** How long the runs of key triggers get to end, and the pause between two looks at them. */
const TRIGGERED_MS = { max: 10_000, pause: 100 };

type Choice = Pick<ForgetIntent, 'keys' | 'prefixes'>;
type ChoiceWithRows = Choice & { readonly rows: readonly IndexRows[] };

interface ForgetterDependencies extends Pick<
  SpaceControl,
  'catalog' | 'runs' | 'triggers' | 'failureTriggers'
> {
  readonly cluster: Cluster;
  readonly history: RunHistory;
  /** False with `HISTORY_MB=0`. */
  readonly hasHistory: boolean;
}

const NO_HISTORY = new StoreRefusal({
  type: 'unavailable',
  detail: 'The history cannot be opened, so its runs cannot be forgotten. The log says why.',
});

const TRIGGERED_LATER =
  'A key trigger with "on" has yet to run for a deleted key, and will receive its last ' +
  'value. Forget again afterwards.';

const CLOCK_JUMPED =
  'The clock has jumped ahead, and the values that it hides are missing here. If it is ' +
  'corrected, forget again.';

const IN_STATISTICS =
  "PostgreSQL's statistics may still have samples of keys and values. The machines remove them once no long transaction, such as a dump, reads sg_records, and only if their user owns that table.";

const untracedText = (count: number, isExact: boolean): string =>
  (isExact ? '' : 'At least ') +
  `${count.toLocaleString('en')} kept ${count === 1 ? 'run is' : 'runs are'} untraced. If such a run has touched ` +
  'these keys, it is missing here. Find it by its arguments, and forget it by its id.';

const openText = (ids: readonly InvocationId[]): string =>
  'These runs in To do are forgotten with the keys, and cannot be retried: ' +
  `${ids.slice(0, 10).join(', ')}${ids.length > 10 ? ' and more' : ''}. If one of them also ` +
  'has work to do for other people, that work will not be done.';

const keptText = (count: number): string =>
  `${count.toLocaleString('en')} linked ${count === 1 ? 'run stays' : 'runs stay'}, and may have the person's data. ` +
  'The field "kept" has the ids, by which you can forget them.';

const unchosen = (groups: NonNullable<Forgotten['gone']>): Failure => ({
  type: 'invalid-request',
  detail:
    "Some runs were only started by the same run as the person's, and may be other people's work: " +
    `${groups.map(({ name, count }) => `${count.toLocaleString('en')} of ${name}`).join(', ')}. Nothing has ` +
    'changed. Keep them with --own ("own": true), or forget them too with --all ("own": false).',
});

function* inParts<T>(items: readonly T[], size: number): Generator<readonly T[]> {
  for (let at = 0; at < items.length; at += size) yield items.slice(at, at + size);
}

export class Forgetter {
  readonly #deps: ForgetterDependencies;
  readonly #codec: Codec<ForgetIntent>;
  readonly #inTurn = oneAtATime();

  constructor(deps: ForgetterDependencies) {
    this.#deps = deps;
    this.#codec = deps.cluster.ports.codecOf((stored) => schema.parse(stored));
  }

  /** After a failure, some may be forgotten. A repeat finishes the work. */
  async forget(body: ForgetBody): Promise<Result<Forgotten>> {
    return this.#inTurn(async (): Promise<Result<Forgotten>> => {
      const mustAsk = body.own === undefined && body.dryRun !== true;
      const { gone = [] } = mustAsk ? await this.#forget({ ...body, dryRun: true }) : {};
      const shared = gone.filter(({ reason }) => reason === 'shared-starter');
      if (shared.length > 0) return fail(unchosen(shared));
      // A starter may become shared between the two searches.
      return succeed(await this.#forget(mustAsk ? { ...body, own: true } : body));
    }).catch((error: unknown) => fail(failureOfRefusal(error)));
  }

  /** Finishes a forgetting that a crash has interrupted. Rejects with a `StoreRefusal`. */
  finishInterrupted(): Promise<void> {
    return this.#inTurn(() => this.#finishSaved());
  }

  /**
   * Forgets the runs that have ended before this time, but for pinned ones and those in *To do*. One that is
   * there only for a request without a committed answer stays without its data.
   */
  expire(beforeMs: number): Promise<void> {
    const { cluster, runs, history } = this.#deps;
    return this.#inTurn(async () => {
      const unrecorded = await runs.unrecorded();
      const toDo = await runs.groups.members(() => true);
      const whole = toDo.filter(({ keepsWholeRun }) => keepsWholeRun !== false);
      const spared = [...unrecorded, ...whole].map(({ id }) => id);
      const outlined = new Set(toDo.map(({ id }) => id));
      const changed = (await history.eraser()?.expire(beforeMs, spared, [...outlined])) ?? [];
      await runs.groups.remove(changed);
      // A run without events in the history shows those of the log, which a quiet server keeps for long.
      if (changed.some((id) => outlined.has(id) && cluster.log.trace(id).length > 0))
        cluster.log.clear();
    });
  }

  async #forget({
    keys = [],
    prefixes = [],
    invocations = [],
    own = false,
    dryRun = false,
  }: ForgetBody): Promise<Forgotten> {
    const { cluster, history, hasHistory } = this.#deps;
    if (hasHistory && !history.isRecording) throw NO_HISTORY;
    const choice = { keys, prefixes };
    if (!dryRun) await this.#finishSaved();
    const deletedAtMs = dryRun ? Infinity : history.nowMs();
    const sinceMs = Math.floor(cluster.ports.nowMs());
    const { stored, rows } = await this.#deleteKeys(choice, dryRun);
    const areTriggered = dryRun || (await this.#awaitKeyTriggers(stored, sinceMs));
    const found = await this.#findRuns({ ...choice, rows }, invocations, deletedAtMs, own);
    const intent = { ...choice, runs: [...found.closure.erased.keys()], failed: found.failed };
    if (!dryRun) {
      await cluster.ownStore.save([{ key: INTENT_KEY, bytes: this.#codec.encode(intent) }]);
      await this.#erase(intent);
    }
    // The field `unfinished` already tells of those runs.
    const keptCount = (found.counts.kept ?? [])
      .filter(({ reason }) => reason !== 'unfinished')
      .reduce((sum, { count }) => sum + count, 0);
    const warnings = [
      ...(areTriggered ? [] : [TRIGGERED_LATER]),
      ...(found.untraced > 0 && keys.length + prefixes.length > 0
        ? [untracedText(found.untraced, found.areAllUntracedCounted)]
        : []),
      ...((cluster.wallClock?.jumpedAheadMs?.() ?? 0) > CLOCK_OFF_MS_MIN ? [CLOCK_JUMPED] : []),
      ...(cluster.hasStatistics?.() === true ? [IN_STATISTICS] : []),
      ...(found.open.length > 0 ? [openText(found.open)] : []),
      ...(found.unknown.length > 0
        ? [`No such run is known: ${found.unknown.slice(0, 10).join(', ')}.`]
        : []),
      ...(keptCount > 0 ? [keptText(keptCount)] : []),
    ];
    return {
      keys: new Set([...stored, ...found.keys]).size,
      invocations: found.recorded,
      unfinished: [...found.closure.unfinished],
      ...found.counts,
      ...(warnings.length > 0 && { warnings }),
    };
  }

  /** Resolves with the keys that had a value, and their rows in the indexes. */
  async #deleteKeys({ keys, prefixes }: Choice, isDryRun: boolean) {
    const { gateway } = this.#deps.cluster;
    const indexes = await gateway.indexes.list();
    const rows = indexes.map((index): KeyIndex & { positions: Position[] } => ({
      ...index,
      positions: [],
    }));
    const names = new Set(keys);
    for (const prefix of prefixes)
      for (let after: Key | undefined, isLeft = true; isLeft;) {
        const page = await gateway.names({ prefix, after, limit: KEY_PAGE_SIZE_MAX });
        for (const key of page.keys) names.add(key);
        [after, isLeft] = [page.keys.at(-1), !page.complete];
      }
    const deleteOne = async (key: Key): Promise<readonly Key[]> => {
      // A record that cannot be read is overwritten all the same.
      const capsule = await gateway.get(key).catch(failureOfRefusal);
      if (capsule === undefined || (!('detail' in capsule) && !hasValue(capsule))) return [];
      for (const index of rows) {
        const position = 'detail' in capsule ? undefined : positionOf(index, key, capsule);
        if (position !== undefined) index.positions.push(position);
      }
      const deleted = isDryRun ? undefined : await gateway.delete(key);
      if (deleted?.ok === false) throw new StoreRefusal(deleted.failure);
      return [key];
    };
    const stored: Key[] = [];
    for (const part of inParts([...names], KEYS_AT_ONCE))
      stored.push(...(await Promise.all(part.map(deleteOne))).flat());
    return { stored, rows };
  }

  /**
   * A key trigger with `on` gets the deleted value, so its runs have to go too. Resolves when they have ended
   * or wait, or else after a while with whether they all exist.
   */
  async #awaitKeyTriggers(deleted: readonly Key[], from: number): Promise<boolean> {
    const { runs, triggers } = this.#deps;
    const triggered = triggers
      .all()
      .flatMap(({ name, enabled, key }) =>
        enabled && key?.on?.includes('delete') === true
          ? deleted.filter((one) => one.startsWith(key.prefix)).map(() => name)
          : [],
      );
    const [keys, filter] = [
      new Set(deleted),
      { targets: [], trigger: [...new Set(triggered)], from },
    ];
    for (
      const untilMs = performance.now() + TRIGGERED_MS.max;
      triggered.length > 0;
      await delay(TRIGGERED_MS.pause)
    ) {
      const page = await runs.list(filter, triggered.length + RUNS_AT_ONCE);
      const begun = page.runs.filter((run) => keys.has(linksOf(run).changedKey ?? ''));
      const isOver = begun.filter(({ status }) => status !== 'running').length >= triggered.length;
      if (isOver || performance.now() > untilMs) return begun.length >= triggered.length;
    }
    return true;
  }

  async #findRuns(
    choice: ChoiceWithRows,
    named: readonly InvocationId[],
    deletedAtMs: number,
    isOwnOnly: boolean,
  ) {
    const { cluster, history, runs } = this.#deps;
    await Promise.all([cluster.whenLogged(), runs.whenReported()]);
    // Taken first, because a run leaves the memory when the history has it.
    const unrecorded = await runs.unrecorded();
    const query = { ...choice, runs: named, deletedAtMs };
    const linked = unrecorded
      .map(linksOf)
      .filter((one) => isLinked(one) || one.changedKey !== undefined);
    const surveyed = await history.eraser()?.survey({ ...query, unrecorded: linked });
    const { touchers, keys, links, untraced, areAllUntracedCounted, resumes } =
      surveyed ?? (await this.#surveyLog(choice, deletedAtMs));
    // Runs may have begun or ended during the survey.
    const byId = new Map(
      [...[...unrecorded, ...(await runs.unrecorded())].map(linksOf), ...links].map((link) => [
        link.id,
        link,
      ]),
    );
    const isChosen = matcherOf(choice);
    const triggered = [...byId.values()].filter(({ changedKey }) => isChosen(changedKey ?? ''));
    const facts = {
      touchers: [...touchers, ...triggered.map(({ id }) => id)],
      named,
      links: byId,
      resumes,
      toDo: new Set((await runs.groups.members()).map(({ id }) => id)),
      isOwnOnly,
    };
    const first = closureOf(facts);
    // The survey has left out the runs that only others name, and a call may run on another machine.
    const lacking = [...first.erased.keys(), ...first.kept.keys()].filter((id) => !byId.has(id));
    const late = await Promise.all(lacking.map((id) => runs.find(id)));
    const more = late.flatMap((run) => (run === undefined ? [] : linksOf(run)));
    for (const link of more) byId.set(link.id, link);
    const closure = more.length === 0 ? first : closureOf(facts);
    const erased = [...closure.erased.keys()];
    return {
      closure,
      counts: countsOf(closure, byId),
      open: erased.filter((id) => facts.toDo.has(id) && !named.includes(id)),
      keys,
      recorded: erased.filter((id) => byId.has(id)).length,
      failed: erased.filter((id) => byId.get(id)?.hasFailed === true),
      unknown: named.filter((id) => !byId.has(id)),
      untraced: untraced + unrecorded.filter(({ isTraced }) => !isTraced).length,
      areAllUntracedCounted,
    };
  }

  /** Without a history, only the log has events. */
  async #surveyLog(choice: ChoiceWithRows, deletedAtMs: number) {
    const { log } = this.#deps.cluster;
    const originMs = eventOriginMs(this.#deps.cluster);
    const touches = new Touches(choice, choice.rows);
    const late: EventRecord[] = [];
    const last = log.newest;
    for (let seq = log.oldest; seq <= last; seq += 1) {
      if (turns.isSliceOver()) await turns.nextTurn();
      const entry = log.entry(seq);
      if (entry === undefined) continue;
      const event = recordOf(seq, entry);
      touches.note(event, originMs + entry.at / 1_000 >= deletedAtMs);
      if (isLateKind(event.kind)) late.push(event);
    }
    for (const event of late) touches.noteLate(event);
    return {
      touchers: [...touches.runs],
      keys: [...touches.keys],
      links: [],
      untraced: 0,
      areAllUntracedCounted: true,
      resumes: touches.resumes,
    };
  }

  async #finishSaved(): Promise<void> {
    const bytes = await this.#deps.cluster.ownStore.load(INTENT_KEY);
    if (bytes !== undefined) await this.#erase(this.#codec.decode(bytes));
  }

  async #erase({ failed, ...erasure }: ForgetIntent): Promise<void> {
    const { cluster, history, hasHistory, runs, failureTriggers } = this.#deps;
    if (hasHistory && !history.isRecording) throw NO_HISTORY;
    await cluster.disk.requestPurge(historyRequestOf(cluster.space));
    await failureTriggers.forgetErrors(new Set(failed));
    for (const part of inParts(erasure.runs, RUNS_AT_ONCE)) {
      const refusal = await cluster.gateway.forgetAnswers(part);
      if (refusal !== undefined) throw new StoreRefusal(refusal);
    }
    // A run may have ended during the search, and its last events follow its answer.
    await cluster.whenLogged();
    await runs.forget(erasure.runs, failed);
    await history.eraser()?.erase(erasure);
    await runs.groups.remove(failed);
    // The log is a ring of texts, from which nothing can be taken alone.
    cluster.log.clear();
    await cluster.ownStore.remove([INTENT_KEY]);
  }
}
