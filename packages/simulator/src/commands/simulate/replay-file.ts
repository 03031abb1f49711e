/**
 * `npm run simulate -- --replay FILE`, for a schedule that a sweep kept or an experiment that the Lab saved.
 */
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { experiment } from '@stormglass/contract/lab';
import { decodeJsonFile } from '@stormglass/core';
import { parseScheduleText } from '../../schedule/schedule-text.ts';
import { workloadFunctions } from '../../workload/workload.ts';
import { printable, reportExperiment } from './experiment-reports.ts';
import { replaySchedule } from './schedule-reports.ts';
import type { SweepOptions } from './sweep-options.ts';

async function replayText(text: string, options: SweepOptions): Promise<number> {
  const data: unknown = JSON.parse(text);
  if (typeof data !== 'object' || data === null || !('stormglass' in data)) {
    if (options.isSearch) throw new Error('--search needs an experiment that the Lab saved.');
    return (await replaySchedule(parseScheduleText(text, workloadFunctions))) ? 0 : 1;
  }
  const parsed = experiment.safeParse(data);
  if (parsed.success) return reportExperiment(parsed.data, options);
  const [issue] = parsed.error.issues;
  throw new Error(`${issue?.path.join('.')}: ${issue?.message}`);
}

/** Returns the exit code: 0 if no rule is broken, 1 if one is, and 2 if the file cannot be judged. */
export async function replayFile(path: string, options: SweepOptions): Promise<number> {
  // npm runs scripts in the root of the repository, wherever they were called.
  const called = resolve(process.env['INIT_CWD'] ?? '', path);
  try {
    const decoded = decodeJsonFile(readFileSync(existsSync(called) ? called : path), TextDecoder);
    if (decoded.ok) return await replayText(decoded.text, options);
    process.stderr.write(`${path} ${decoded.reason}\n`);
  } catch (error) {
    process.stderr.write(
      `${path}: ${printable(error instanceof Error ? error.message : String(error))}\n`,
    );
  }
  return 2;
}
