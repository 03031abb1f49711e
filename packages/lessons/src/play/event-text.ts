/**
 * The sentence for each kind of line, as the table of events shows it.
 */
import type { Access, StageLine } from '@stormglass/simulator/scripted';

/** `Ann` for the runs `ann` and `ann-later`. */
export const personOf = (run: string): string =>
  run.replace(/-.*/u, '').replace(/^./u, (first) => first.toUpperCase());

export function accessText(access: Access, isRestart: boolean): string {
  return `${personOf(access.step.run)} ${isRestart ? 'restarts and ' : ''}${actionText(access)}`;
}

function actionText({ step: { operation }, result }: Access): string {
  switch (operation.kind) {
    case 'get':
    case 'argument':
      return `reads ${operation.key}`;
    case 'all':
      return `reads all values of ${operation.key}`;
    case 'put': {
      const { key, onlyIf } = operation;
      if (onlyIf === undefined) return `writes ${key}`;
      const wanted = onlyIf.value ?? 'absent';
      return result.kind === 'skipped'
        ? `does not write ${key}, because ${onlyIf.key} is not ${wanted}`
        : `writes ${key}, because ${onlyIf.key} is ${wanted}`;
    }
    case 'count':
      return `adds to ${operation.key}`;
    case 'delete':
      return `deletes ${operation.key}`;
    case 'flush':
      return 'flushes';
    case 'fail':
      return 'fails';
  }
}

const counted = (count: number, unit: string): string =>
  `${count} ${unit}${count === 1 ? '' : 's'}`;

function durationText(durationMs: number): string {
  if (durationMs % 60_000 === 0) return counted(durationMs / 60_000, 'minute');
  return durationMs % 1_000 === 0 ? counted(durationMs / 1_000, 'second') : `${durationMs} ms`;
}

const pushText = (keys: readonly string[], worker = 'all workers'): string =>
  `Updates${keys.length === 0 ? '' : ` of ${keys.join(' and ')}`} reach ${worker}`;

const linkStates = { hold: 'stalls', lose: 'is down', heal: 'works again' };

export function stageText(step: StageLine): string {
  switch (step.kind) {
    case 'init':
      return `The store begins with a value for ${step.key}`;
    case 'write':
    case 'erase':
      return `Somebody ${step.kind}s ${step.key}`;
    case 'warm':
      return `Another run on ${step.worker} reads ${step.keys.join(' and ')}`;
    case 'evict':
      return `Worker ${step.worker} forgets ${step.keys.join(' and ')}`;
    case 'push':
      return pushText(step.keys, step.worker);
    case 'replicate':
      return `Three replicas keep ${step.key}`;
    case 'gossip':
      return `${step.from} tells ${step.to} about ${step.key}`;
    case 'late':
      return `Worker ${step.worker} hears late of finished runs`;
    case 'clock':
      return `The clock of ${step.worker} is ${counted(Math.abs(step.skewMinutes), 'minute')} ${step.skewMinutes < 0 ? 'behind' : 'ahead'}`;
    case 'hold':
    case 'lose':
    case 'heal':
      return `The line from ${step.from} to ${step.to} ${linkStates[step.kind]}`;
    case 'crash':
      return `Worker ${step.worker} dies`;
    case 'wait':
      return `${durationText(step.durationMs)} later`;
    default:
      return step.text;
  }
}
