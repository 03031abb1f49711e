/** The reads and writes of one key in a play, as the input of `keyStateOf`. Pure. */
import { isKeptAttempt, type LabAccess, type PlayResult } from '@stormglass/contract/lab';
import { type KeyAccess, keyStateOf } from '../../../base/caches-and-store/key-state.ts';
import { writerOfWrite } from '../../../base/run/marks/access-versions.ts';
import { letterOf } from './actors.ts';
import { isRead } from './cells.ts';

function previewOf({ operation, value }: LabAccess): string {
  if (operation === 'delete' || value === undefined) return 'none';
  const sign = operation === 'merge' && typeof value === 'number' && value >= 0 ? '+' : '';
  return `${sign}${JSON.stringify(value)}`;
}

/** @param lastStep leaves out the accesses and commits of later steps */
export function accessesOfPlay(play: PlayResult, key: string, lastStep = Infinity): KeyAccess[] {
  const { runs, records, steps } = play;
  const lastSeq = steps[lastStep - 1]?.recordsTo ?? Infinity;
  const commits = records
    .filter((record) => record.kind === 'storage.merged')
    .filter((commit) => commit.key === key);
  return play.accesses.flatMap((access): KeyAccess | [] => {
    const { run, node, worker, version, operation, step, seq = 0, flushedStep } = access;
    if (access.key !== key || access.isDropped === true || step > lastStep) return [];
    const badge = runs.findIndex(({ name }) => name === run);
    const state = runs[badge];
    const isKept = state !== undefined && state.status !== 'failed' && isKeptAttempt(state, access);
    if (!isKept && (flushedStep ?? access.commitStep) === undefined) return [];
    const record = records[seq - 1];
    const common = {
      ...{ run, node, worker, version, preview: previewOf(access) },
      ...(runs.length > 1 ? { name: letterOf(play, run), badge } : { name: node }),
    };
    if (isRead(access) || operation === 'argument') {
      const values = (record?.kind === 'cache.read' && record.values) || [];
      return {
        ...common,
        operation: operation === 'all' ? 'all' : 'get',
        values: values.map((value) => ({ ...value, name: 'another write' })),
      };
    }
    const isOpen = flushedStep === undefined && state?.status === 'running';
    // A play that records no events has only the order of its steps.
    const at = commits.find((commit) => commit.invocation === run && commit.seq > seq)?.seq ?? step;
    return {
      ...common,
      operation,
      writer: record?.kind === 'cache.write' ? writerOfWrite(record) : worker,
      committedAt: isOpen || at > lastSeq ? undefined : at,
    };
  });
}

/** Whether the commit of this step loses an update of the key. Steps count from 1. */
export function losesUpdate(play: PlayResult, key: string, step: number): boolean {
  const lostBy = (last: number) => keyStateOf(accessesOfPlay(play, key, last)).lost.size;
  return lostBy(step) > (step > 1 ? lostBy(step - 1) : 0);
}
