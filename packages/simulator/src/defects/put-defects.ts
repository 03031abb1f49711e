/**
 * Defects in what a put replaces.
 */
import { type RegisterWrite, registerWrite, type RegisterWriteInput } from '@stormglass/core';
import { type Defect, withDecisions } from './defect.ts';
import { recordParticipantsOnly } from './session-defects.ts';

const besideUnread = (input: RegisterWriteInput): RegisterWrite =>
  registerWrite(input.seenClock?.size === 0 ? { ...input, seen: undefined } : input);

const withLocalVersionOnly = (input: RegisterWriteInput): RegisterWrite =>
  registerWrite({ ...input, seenClock: undefined });

/** Shrinks the clock to the writers of the values replaced, as only a restart of the cluster may. */
function withoutFormerWriters(input: RegisterWriteInput): RegisterWrite {
  const write = registerWrite(input);
  if (input.seen?.kind !== 'register') return write;
  const current = new Set(input.seen.writes.map(({ writer }) => writer));
  return { ...write, context: new Map([...write.context].filter(([one]) => current.has(one))) };
}

export const putDefects: readonly Defect[] = [
  {
    name: 'blind-puts',
    source: 'CACHE11',
    what: 'a put stands beside what its session has read',
    level: 'single-key-causal',
    plant: withDecisions({ recordRead: recordParticipantsOnly }),
  },
  {
    name: 'piling-puts',
    source: 'ADR 12',
    what: 'a put of a key that was not read replaces nothing',
    level: 'causal',
    plant: withDecisions({ registerWrite: besideUnread }),
  },
  {
    name: 'local-puts',
    source: 'ADR 12',
    what: 'a put does not replace what its session has read at another cache',
    level: 'causal',
    plant: withDecisions({ registerWrite: withLocalVersionOnly }),
  },
  {
    name: 'forgotten-writers',
    source: 'ADR 12',
    what: 'a clock drops the writers of replaced values while caches still hold those',
    level: 'causal',
    plant: withDecisions({ registerWrite: withoutFormerWriters }),
  },
];
