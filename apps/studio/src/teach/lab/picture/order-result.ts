/** The result of a finished order, as the end of a headline. Pure. */
import type { PlayResult, Verdict } from '@stormglass/contract/lab';
import { valueText } from '@stormglass/contract/text/short-value';
import { isLostUpdate } from '@stormglass/lab/races';
import type { Sentence } from '../../../base/text/event-sentence.ts';
import { anomalyOf, breachOf } from '../strip/level-outcomes.ts';

export const breachSentence = (verdict: Verdict): string =>
  `This order ${breachOf(verdict)[0].replace(/^(?:a key|two reads)/u, 'is one in which $&')}.`;

const storedText = ({ keys }: PlayResult, key: string): string =>
  valueText(keys.find((candidate) => candidate.key === key)?.value);

/** Whether each run has put a larger number than it got. */
function haveAdded({ accesses }: PlayResult, key: string): boolean {
  const own = accesses.filter((access) => access.key === key);
  return own
    .filter(({ operation }) => operation === 'put')
    .every(({ run, attempt, value }) => {
      const got = own.find((one) => one.run === run && one.attempt === attempt)?.value;
      return typeof value === 'number' && typeof got === 'number' && value > got;
    });
}

function lossOf(play: PlayResult, key: string, serial: PlayResult | undefined): Sentence {
  const [is, would] = [storedText(play, key), serial && storedText(serial, key)];
  const who =
    new Set(
      play.accesses
        .filter((access) => access.key === key && access.operation === 'put')
        .map(({ run }) => run),
    ).size > 2
      ? 'All'
      : 'Both';
  const verb = haveAdded(play, key) ? 'added' : 'wrote';
  const instead = would === undefined || would === is ? '' : `, and not ${would}`;
  return [`An update is lost. ${who} ${verb}, but the `, { key }, ` is ${is}${instead}.`];
}

/**
 * `undefined` if no rule is broken and no run has written the key.
 * @param serial the same order at Serializable, whose runs act as if one came after the other
 */
export function resultOf(
  play: PlayResult,
  verdict: Verdict | undefined,
  key: string | undefined,
  serial: PlayResult | undefined,
): Sentence | undefined {
  if (verdict?.status === 'broken') {
    const lost = verdict.witnesses.find(({ anomaly }) => anomaly === 'writeSkew')?.key;
    const isLoss =
      anomalyOf(verdict) === 'writeSkew' && isLostUpdate(verdict) && lost !== undefined;
    return isLoss ? lossOf(play, lost, serial) : [breachSentence(verdict)];
  }
  const isWritten = play.accesses.some(
    (access) => access.key === key && ['put', 'merge', 'delete'].includes(access.operation),
  );
  return key === undefined || !isWritten
    ? undefined
    : ['In the end, ', { key }, ` is ${storedText(play, key)}.`];
}
