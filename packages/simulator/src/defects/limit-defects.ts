/**
 * Defects of run limits, and of the queue and the history at their budgets.
 */
import type { SpaceControl } from '@stormglass/control';
import type { InvocationId } from '@stormglass/core';
import type { Defect } from './defect.ts';

type Change = (control: SpaceControl) => void;
type Limited = ReturnType<SpaceControl['catalog']['allLimited']>[number];

const withoutFreshSessions: Change = ({ invocations }) => {
  invocations.accepted.limits.takesTurns = () => false;
};

const withoutPeriods = (limited: Limited): Limited => ({
  ...limited,
  limits: limited.limits.map((limit) => (limit.perMs ? { ...limit, perMs: 0 } : limit)),
});

const forgetsStarts: Change = ({ catalog }) => {
  const { allLimited, limitedOf } = catalog;
  Object.assign(catalog, {
    allLimited: () => allLimited().map(withoutPeriods),
    limitedOf: (target: Parameters<typeof limitedOf>[0]) => {
      const limited = limitedOf(target);
      return limited && withoutPeriods(limited);
    },
  });
};

const sleepsWithValue: Change = ({ invocations }) => {
  const { dispatch, store } = invocations.accepted;
  const [follow, firstDue] = [
    dispatch.follow.bind(dispatch),
    store.suspended.firstDue.bind(store.suspended),
  ];
  const resumed = new Set<InvocationId>();
  dispatch.follow = (before, after) => {
    const hasValue =
      after?.state.status === 'suspended' && (after.saved.waiting?.kept.size ?? 0) > 0;
    if (hasValue) resumed.add(after.saved.id);
    else resumed.delete(after?.saved.id ?? '');
    follow(before, after);
  };
  store.suspended.firstDue = async (...page) =>
    (await firstDue(...page)).filter(({ id }) => !resumed.has(id));
};

const cancelsOneByOne: Change = ({ invocations }) => {
  invocations.cancelTogether = async (ids) => {
    for (const id of ids) {
      await invocations.cancelDurably(id);
      await new Promise<void>((resolve) => void invocations.scope.timers.after(20, resolve));
    }
  };
};

const freesSlotOfHandler: Change = ({ invocations }) => {
  invocations.accepted.limits.followSlot = () => undefined;
};

const keepsRoom: Change = ({ invocations: { accepted } }) => {
  const follow = accepted.dispatch.follow.bind(accepted.dispatch);
  accepted.dispatch.follow = (before, after) => {
    if (before?.state.status !== 'held' || after?.state.status !== 'ended') follow(before, after);
  };
};

const discardsAtOnce: Change = ({ invocations }) => {
  invocations.accepted.answers.onAccepted = () => undefined;
};

const keepsFirstLimits: Change = ({ catalog }) => {
  const { allLimited, limitedOf } = catalog;
  const first = new Map<string, Limited>();
  const asAtFirst = (now: Limited): Limited => {
    if (!first.has(now.id)) first.set(now.id, now);
    return first.get(now.id) ?? now;
  };
  Object.assign(catalog, {
    allLimited: () => allLimited().map(asAtFirst),
    limitedOf: (target: Parameters<typeof limitedOf>[0]) => {
      const limited = limitedOf(target);
      return limited && asAtFirst(limited);
    },
  });
};

const exemptsTriggers: Change = ({ invocations: { accepted } }) => {
  const { isHeld } = accepted.limits;
  const unlessOfTrigger: typeof isHeld = (run) => run.saved.trigger === undefined && isHeld(run);
  Object.assign(accepted.limits, { isHeld: unlessOfTrigger });
};

const saysOneSecond: Change = ({ invocations: { accepted } }) => {
  const refusalOf = accepted.limits.refusalOf.bind(accepted.limits);
  accepted.limits.refusalOf = (...request) => {
    const refusal = refusalOf(...request);
    return refusal && { ...refusal, retryAfterSeconds: 1 };
  };
};

const forgetsCalls: Change = ({ invocations }) => {
  invocations.accepted.limits.placedCalls = () => [];
};

const admitsAll: Change = ({ invocations }) => {
  invocations.accepted.dispatch.admits = () => true;
};

const defect = (name: string, source: string, what: string, services: Change): Defect => ({
  ...{ name, source, what },
  ...{ level: 'lww', hasServices: true, isRare: true },
  plant: () => ({ services }),
});

export const limitDefects: readonly Defect[] = [
  defect(
    'stale-turn',
    'CAP2',
    'a run that has had to take turns gets no fresh session',
    withoutFreshSessions,
  ),
  defect('uncounted-start', 'CAP3', 'a rate remembers no start', forgetsStarts),
  defect(
    'slot-without-handler',
    'SVC22',
    'a failed run frees its slot before its handler has run',
    freesSlotOfHandler,
  ),
  defect('cancelled-in-turn', 'CAP8', 'many runs are cancelled one after another', cancelsOneByOne),
  defect('first-limits', 'CAP10', 'a new version does not tighten the limits', keepsFirstLimits),
  defect('exempt-trigger', 'CAP11', 'no limit holds the run of a trigger', exemptsTriggers),
  defect('early-retry', 'CAP12', 'Retry-After is always 1', saysOneSecond),
  {
    ...defect(
      'dropped-place',
      'CAP13',
      'the next controller does not count the calls of the last',
      forgetsCalls,
    ),
    hasMachines: true,
  },
  defect('boundless-queue', 'FULL1', 'a full queue refuses nothing', admitsAll),
  defect(
    'kept-room',
    'FULL1',
    'a held run that is cancelled keeps its room in the queue',
    keepsRoom,
  ),
  defect(
    'sleeping-resume',
    'FULL2',
    'a resume that finds its line crowded waits for the timeout',
    sleepsWithValue,
  ),
  defect(
    'forgotten-started-run',
    'FULL2',
    'only the history knows that a note has had its run',
    discardsAtOnce,
  ),
];
