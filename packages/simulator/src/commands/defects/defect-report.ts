/**
 * Searches for one planted defect and reports the result as data that a thread can post.
 */
import { must } from '@stormglass/core';
import { allDefects } from '../../defects/all-defects.ts';
import { searchForDefect, shrinkFound } from '../../defects/search-for-defect.ts';
import { lengthOf, describeSchedule } from '../../schedule/describe-schedule.ts';
import { scheduleText } from '../../schedule/schedule-text.ts';

export interface DefectTask {
  readonly name: string;
  readonly schedulesMax: number;
}

export interface DefectReport {
  readonly name: string;
  /** Schedules run until one broke a rule, that one included. */
  readonly schedules: number;
  readonly found: FoundReport | undefined;
}

interface FoundReport {
  /** Kind of violation, and key where it is about one. */
  readonly violation: string;
  readonly sentence: string;
  /** Operations and faults of the shrunk schedule. */
  readonly length: number;
  /** Whether the schedule cannot be shrunk further. */
  readonly isMinimal: boolean;
  readonly description: readonly string[];
  /** The shrunk schedule as a replayable file. */
  readonly text: string;
}

export async function reportDefect({ name, schedulesMax }: DefectTask): Promise<DefectReport> {
  const known = allDefects.find((candidate) => candidate.name === name);
  const defect = must(known, `There is no defect ${name}`);
  const { schedules, found } = await searchForDefect(defect, schedulesMax);
  if (found === undefined) return { name, schedules, found };
  const { schedule, violation, isMinimal } = await shrinkFound(defect, found);
  const { kind, key, sentence } = violation;
  return {
    name,
    schedules,
    found: {
      violation: key === undefined ? kind : `${kind} of ${key}`,
      sentence,
      length: lengthOf(schedule),
      isMinimal,
      description: describeSchedule(schedule),
      text: scheduleText(schedule),
    },
  };
}
