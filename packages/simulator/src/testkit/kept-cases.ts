/**
 * The situation that each schedule in `regressions/` is kept for. Any new draw or message changes what a
 * schedule does, so its test demands that the situation still occurs.
 */
import type { RuntimeEvent } from '@stormglass/contract';
import {
  covers,
  dependenciesOf,
  epochOf,
  hasValue,
  newestTimestamp,
  nextExpiryMs,
  partOf,
  versionOf,
  wallMsOf,
} from '@stormglass/core';
import { answersOfGet, type RoleMessage } from '@stormglass/runtime';
import { OwnWrites, standingMerge } from '../checks/own-writes.ts';
import { sessionName } from '../checks/returned-values.ts';
import { expiryIn } from '../history/expiry-in.ts';
import type {
  CallSite,
  GetResultEntry,
  HistoryEntry,
  SimHistory,
  WriteResultEntry,
} from '../history/history.ts';
import { runSchedule } from '../run/run-schedule.ts';
import type { Scenario, SeededSchedule } from '../schedule/scenario.ts';

/** A message as it is delivered or lost, or an event. */
type RecordedEvent = { readonly atUs: number } & (
  | { readonly to: string; readonly message: RoleMessage; readonly isLost?: boolean }
  | { readonly event: RuntimeEvent }
);

interface Played {
  readonly scenario: Scenario;
  readonly history: SimHistory;
  readonly events: readonly RecordedEvent[];
}

type Kind = HistoryEntry['kind'];

const entriesOf = <Wanted extends Kind>({ history }: Played, kind: Wanted) =>
  history.filter((entry): entry is HistoryEntry & { kind: Wanted } => entry.kind === kind);

const messagesOf = <Type extends RoleMessage['type']>({ events }: Played, type: Type) =>
  events.filter(
    (event): event is RecordedEvent & { to: string; message: { type: Type }; isLost?: boolean } =>
      'message' in event && event.message.type === type,
  );

const isOneAttempt = (a: CallSite, b: CallSite): boolean =>
  a.invocation === b.invocation && a.attempt === b.attempt;

const answerOf = (played: Played, { invocation, attempt }: CallSite) =>
  entriesOf(played, 'answer').find(
    (entry) => entry.invocation === invocation && entry.attempts === attempt && !entry.failure,
  );

const isText = ({ capsule }: GetResultEntry): boolean =>
  capsule !== 'absent' && capsule.kind === 'register' && hasValue(capsule);

const isMergedDelete = ({ write, capsule }: WriteResultEntry): boolean =>
  write.type === 'delete' && capsule.kind !== 'register';

const mergedDeletes = (played: Played) => entriesOf(played, 'write-result').filter(isMergedDelete);

/** Whether the read has a later delete of the write's kind than the write knew. */
const isOvertaken = ({ capsule }: GetResultEntry, write: WriteResultEntry): boolean =>
  capsule !== 'absent' && epochOf(partOf(capsule, write.capsule.kind)) > epochOf(write.capsule);

/** @param isMet gets a read and the writes of its key that precede it in its session */
const someRead =
  (isMet: (read: GetResultEntry, own: readonly WriteResultEntry[], played: Played) => boolean) =>
  (played: Played): boolean => {
    const own = new OwnWrites(played.history, played.scenario);
    return played.history.some((entry) => {
      if (entry.kind === 'write-result') own.note(entry);
      return entry.kind === 'get-result' && isMet(entry, own.before(entry, entry.key), played);
    });
  };

/** A cache gets the key from storage twice while one put of it waits. */
const fetchesTwiceForPut = (played: Played): boolean =>
  messagesOf(played, 'cache.write').some(({ atUs, to: cache, message }) => {
    const done = messagesOf(played, 'cache.write-result').find(
      (candidate) => candidate.to === message.from && candidate.message.request === message.request,
    );
    const fetched = messagesOf(played, 'storage.get-result').filter(
      (candidate) =>
        candidate.to === cache &&
        candidate.isLost !== true &&
        answersOfGet(candidate.message).some(({ key }) => key === message.key) &&
        candidate.atUs >= atUs &&
        candidate.atUs <= (done?.atUs ?? 0),
    );
    const fetches = new Set(fetched.map((one) => one.message.request));
    return message.write.type === 'put' && fetches.size > 1;
  });

const startWithDependencies = (played: Played) =>
  entriesOf(played, 'start').find(({ atUs, held }) =>
    entriesOf(played, 'write-result').some(
      (entry) =>
        entry.atUs < atUs &&
        dependenciesOf(entry.capsule).size > 0 &&
        covers(versionOf(held.get(entry.key)), versionOf(entry.capsule)),
    ),
  );

/** The server dies in the turn in which it starts this worker. */
const diesOfStarting =
  (worker: string) =>
  ({ history }: Played): boolean =>
    history.some((entry, index) => {
      const before = history[index - 1];
      const isCrash = entry.kind === 'crash' && entry.machine === 'control';
      return (
        isCrash &&
        before?.kind === 'restart' &&
        before.machine === worker &&
        before.atUs === entry.atUs
      );
    });

const HALF_AN_HOUR_MS = 1_800_000;

export const keptCases: Readonly<Record<string, (played: Played) => boolean>> = {
  'answered-after-it-was-cancelled': someRead(
    (read, _, played) =>
      !entriesOf(played, 'seen').some(
        ({ atUs, call }) => atUs >= read.atUs && call.endsWith(sessionName(read)),
      ),
  ),
  'answered-from-an-earlier-try': (played) =>
    entriesOf(played, 'answer').some(({ invocation }) =>
      entriesOf(played, 'write-result').some((entry) => entry.invocation === `${invocation}~2`),
    ),
  'asks-a-controller-that-was-followed': (played) =>
    entriesOf(played, 'requested').some(
      ({ run, atUs, isAccepted }) =>
        isAccepted === true &&
        entriesOf(played, 'machine-end').some((end) => end.atUs > atUs) &&
        entriesOf(played, 'looked-up').every((entry) => entry.run !== run || entry.isLast),
    ),
  // The engine becomes full while a batch is being saved, after its last DAG.
  'cannot-remove-the-intent-of-a-complete-batch': (played) =>
    entriesOf(played, 'requested').some(
      ({ what, outcome, sinceUs, atUs }) =>
        what === 'batch' &&
        outcome === 'ok' &&
        entriesOf(played, 'disturbance').some(
          (fault) => fault.isFull === true && sinceUs < fault.atUs && fault.atUs < atUs,
        ),
    ),
  'clock-behind-what-was-written': (played) => {
    const [first] = entriesOf(played, 'sent');
    const aheadMs = wallMsOf(first ? newestTimestamp(first.capsule) : 0) + HALF_AN_HOUR_MS;
    return entriesOf(played, 'start').some(({ atUs, held }) =>
      entriesOf(played, 'write-result').some((write) => {
        const found = write.atUs > atUs ? held.get(write.key) : undefined;
        return found !== undefined && wallMsOf(newestTimestamp(found)) > aheadMs;
      }),
    );
  },
  'deletes-a-counter-with-dependencies': (played) =>
    mergedDeletes(played).some((gone) =>
      entriesOf(played, 'write-result').some(
        ({ write, capsule }) =>
          write.type === 'merge' &&
          dependenciesOf(capsule).size > 0 &&
          covers(versionOf(gone.capsule), versionOf(capsule)),
      ),
    ),
  'deletes-a-merge-beside-text': someRead(
    (read, _, played) =>
      isText(read) &&
      entriesOf(played, 'write-result').some(
        (entry) =>
          isOneAttempt(entry, read) && entry.key === read.key && entry.write.type === 'merge',
      ),
  ),
  'deletes-what-is-deleted-later': someRead((read, own) =>
    own.some((one) => isMergedDelete(one) && isOvertaken(read, one)),
  ),
  'deletes-what-is-from-later': someRead((read, own) => isText(read) && own.some(isMergedDelete)),
  'ends-with-a-long-chain-of-promises': (played) =>
    entriesOf(played, 'put').at(-1)?.failure === 'version-conflict',
  'evicts-a-key-between-its-fetch-and-a-put': fetchesTwiceForPut,
  'kept-beside-what-is-known': (played) =>
    messagesOf(played, 'storage.commit').some(({ message }) =>
      message.writes.some(([key, capsule]) => dependenciesOf(capsule).has(key)),
    ),
  'loses-the-restart-of-an-expired-lease': (played) =>
    messagesOf(played, 'scheduler.restart').some(({ isLost }) => isLost === true),
  'merges-beside-a-branch-that-deletes': someRead((_, own) => {
    const merge = standingMerge(own);
    return own.some((one) => one.write.type === 'delete' && merge && one.node !== merge.node);
  }),
  'needs-what-an-earlier-start-needed': (played) => {
    const { atUs = Infinity } = startWithDependencies(played) ?? {};
    return messagesOf(played, 'storage.reopen').some((message) => message.atUs > atUs);
  },
  'retried-while-its-request-is-held': (played) =>
    messagesOf(played, 'scheduler.outbound').some(
      ({ message: { ask } }) => ask.type === 'abort' && ask.ifUnsent === true,
    ) && entriesOf(played, 'parcel').length > 0,
  'overtaken-client-write': (played) =>
    entriesOf(played, 'sent').some((late, index, all) =>
      all
        .slice(0, index)
        .some(
          ({ key, capsule }) =>
            key === late.key && newestTimestamp(capsule) > newestTimestamp(late.capsule),
        ),
    ),
  'pays-again-after-another-try-has-committed': (played) =>
    entriesOf(played, 'answer').some(({ invocation }) => {
      const paid = entriesOf(played, 'payment').filter(({ run }) => run === `${invocation}~2`);
      return new Set(paid.map(({ path }) => path)).size < paid.length;
    }),
  'promises-on-a-delete-that-is-not-durable': (played) =>
    entriesOf(played, 'write-result').some(
      (gone) =>
        gone.write.type === 'delete' &&
        entriesOf(played, 'crash').some(
          (crash) =>
            crash.atUs < (answerOf(played, gone)?.atUs ?? Infinity) &&
            messagesOf(played, 'storage.prepare').some(
              ({ atUs, to, message }) =>
                to === `storage/${crash.machine}` &&
                atUs > gone.atUs &&
                atUs < crash.atUs &&
                message.offers.some(
                  ({ key, kind }) => key === gone.key && kind !== gone.capsule.kind,
                ),
            ),
        ),
    ),
  'puts-after-an-expiry-and-a-refused-delete': (played) =>
    mergedDeletes(played).some((gone) => !answerOf(played, gone)) &&
    entriesOf(played, 'held').some(({ capsule }) => expiryIn(capsule) && hasValue(capsule)),
  'puts-over-two-deleted-kinds': (played) =>
    entriesOf(played, 'write-result').some(
      ({ write, capsule, key }, index, all) =>
        write.type === 'put' &&
        capsule.tombstones !== undefined &&
        all
          .slice(0, index)
          .some((one) => one.key === key && one.write.type === 'delete' && !isMergedDelete(one)),
    ),
  'reads-after-an-absorbed-merge': someRead((read, own, played) =>
    own.some(
      ({ write, capsule }) =>
        write.type === 'merge' &&
        read.capsule !== 'absent' &&
        mergedDeletes(played).some(
          (gone) =>
            epochOf(gone.capsule) > epochOf(capsule) &&
            !covers(versionOf(gone.capsule), versionOf(capsule)),
        ),
    ),
  ),
  'reads-beside-a-branch-that-deletes': someRead(
    (read, own, played) =>
      own.some(isMergedDelete) &&
      entriesOf(played, 'write-result').some(
        (entry) => isOneAttempt(entry, read) && entry.key === read.key && !own.includes(entry),
      ),
  ),
  'reads-text-where-it-had-counted': someRead(
    (read, own) => isText(read) && standingMerge(own) !== undefined,
  ),
  'refused-delete-absorbs-nothing': (played) =>
    mergedDeletes(played).some(
      (refused, _, all) =>
        !answerOf(played, refused) &&
        all.some((one) => answerOf(played, one) && epochOf(one.capsule) < epochOf(refused.capsule)),
    ),
  'renewed-before-eviction': (played) =>
    messagesOf(played, 'storage.register').some(({ atUs, message: renewal }) => {
      const reply = messagesOf(played, 'cache.registered').find(
        (message) =>
          message.to === renewal.from &&
          message.atUs > atUs &&
          message.message.round === renewal.round,
      );
      return played.events.some(
        (event) =>
          'event' in event &&
          event.event.kind === 'cache.evicted' &&
          renewal.from.endsWith(event.event.worker) &&
          event.atUs > atUs &&
          event.atUs < (reply?.atUs ?? 0),
      );
    }),
  'server-dies-of-the-last-hello': diesOfStarting('w2'),
  'server-dies-while-it-starts': diesOfStarting('w1'),
  'starts-a-run-after-the-last-client': (played) =>
    entriesOf(played, 'effects').some(({ values }) => values.has('~/steps0/ends')) &&
    entriesOf(played, 'looked-up').length === 0,
  'starts-a-due-time-after-the-last-client': (played) =>
    entriesOf(played, 'effects').some(({ values }) => values.has('~/steps1/ends')) &&
    entriesOf(played, 'looked-up').every(({ name }) => name !== 'steps1'),
  'starts-while-nothing-else-happens': (played) =>
    entriesOf(played, 'restart').filter(({ machine }) => machine === 'control').length === 2 &&
    entriesOf(played, 'start').length === 1,
  'stands-still-past-its-lease': (played) =>
    entriesOf(played, 'read').some((first, _, all) =>
      all.some(
        (later) =>
          isOneAttempt(first, later) &&
          later.worker !== first.worker &&
          later.atUs - first.atUs > 1000 * (played.scenario.pace?.leaseMs ?? Infinity),
      ),
    ),
  'dies-during-a-start': (played) =>
    entriesOf(played, 'start').some(
      ({ atUs, held }) =>
        entriesOf(played, 'crash').some(
          (crash) =>
            crash.atUs > atUs &&
            entriesOf(played, 'restart').some(
              (entry) => entry.machine === 'w1' && entry.atUs > crash.atUs,
            ),
        ) && held.values().some((capsule) => nextExpiryMs(capsule) < Infinity),
    ),
  // The service has acted under a key that no committed call gave its request.
  'repeats-a-request-whose-response-is-taken': (played) => {
    const committed = [...(entriesOf(played, 'effects')[0]?.values.values() ?? [])].join();
    return entriesOf(played, 'charge').some(
      ({ hasActed, idempotencyKey }) =>
        hasActed === true && !committed.includes(JSON.stringify(idempotencyKey)),
    );
  },
  'waits-for-what-an-earlier-start-had': (played) => {
    const { atUs = Infinity } = startWithDependencies(played) ?? {};
    return entriesOf(played, 'read').some((entry) => entry.atUs > atUs);
  },
};

/** Plays the schedule, and tells what it has broken and whether it has met the named case. */
export async function playKept(name: string, schedule: SeededSchedule, isStrict: boolean) {
  const events: RecordedEvent[] = [];
  let atUs = 0;
  const { simulation, violations } = await runSchedule(schedule, {
    isStrict,
    trace: (step) => {
      ({ atUs } = step);
      if (step.kind === 'event') events.push(step);
      else if (step.kind === 'message' && step.outcome === 'lost')
        events.push({ ...step, isLost: true });
    },
    onDelivery: (to, message) => events.push({ atUs, to, message }),
  });
  const played = { scenario: schedule.scenario, history: simulation?.history ?? [], events };
  return { violations, isMet: keptCases[name]?.(played) === true };
}
