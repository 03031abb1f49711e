/**
 * Defects in the dropping of a failed call's writes (docs/internals/runs.md#flows).
 */
import {
  attemptIdOf,
  type Capsule,
  correctedProtocol,
  type ProtocolStrategies,
} from '@stormglass/core';
import type { Plant } from '../cluster/planted.ts';
import { type Defect, withDecisions } from './defect.ts';

const { recordWrite, withoutWritesSince } = correctedProtocol;

/** Drawn functions add 1, so that is all that a share grows by. */
const rememberedShares: Plant = () => {
  const dropped = new Map<string, Capsule>();
  const replaced: Partial<ProtocolStrategies> = {
    withoutWritesSince: (before, after) => {
      for (const [key, write] of after.writes) dropped.set(`${attemptIdOf(after)} ${key}`, write);
      return withoutWritesSince(before, after);
    },
    recordWrite: (session, { key, capsule }) => {
      const last = dropped.get(`${attemptIdOf(session)} ${key}`);
      if (capsule.kind !== 'counter' || last?.kind !== 'counter' || last.epoch !== capsule.epoch)
        return recordWrite(session, { key, capsule });
      const shares = new Map(capsule.shares);
      for (const [writer, { up, down }] of capsule.shares)
        shares.set(writer, { up: Math.max(up, (last.shares.get(writer)?.up ?? 0) + 1), down });
      return recordWrite(session, { key, capsule: { ...capsule, shares } });
    },
  };
  return withDecisions(replaced)();
};

export const flowDefects: readonly Defect[] = [
  {
    name: 'dropped-dots',
    source: 'ADR 34',
    what: 'the causal context keeps the dots of dropped writes',
    level: 'causal',
    hasFlows: true,
    plant: withDecisions({
      withoutWritesSince: (before, after) => ({
        ...withoutWritesSince(before, after),
        causalContext: after.causalContext,
      }),
    }),
  },
  {
    name: 'dropped-share',
    source: 'ADR 34',
    what: "a writer slot keeps a counter's share, so a retry brings a dropped addition back",
    level: 'lww',
    hasFlows: true,
    plant: rememberedShares,
  },
];
