/** Says how a replay went. Pure. */
import { countText } from '../../../base/text/format-amount.ts';
import type { ReplayReport } from '../replay-report.ts';

function pairSentence(report: Extract<ReplayReport, { kind: 'pair' }>): string {
  const { key, other, isReproduced, hasStandIns, wasRefused } = report;
  const values = hasStandIns
    ? 'Today’s values stand in for those that the server no longer has.'
    : 'They begin with the values that they read then.';
  const outcome = isReproduced
    ? `As in the recording, the first misses the write of ${key} by ${other}.`
    : `Here the first does not miss a write of ${key} by ${other}: they may depend on time, chance or other runs.`;
  const level =
    wasRefused && isReproduced ? ' Serializable refused its commit, and Causal accepts it.' : '';
  return `Both runs, each on a worker of its own. ${values} ${outcome}${level}`;
}

export function replayText(report: ReplayReport): string {
  if (report.kind === 'pair') return pairSentence(report);
  if (report.kind === 'unrecorded')
    return `This run cannot be replayed. ${report.reason} The Lab has its program and inputs, with today’s data.`;
  const { reads, sameReads, divergence, omittedAttempts } = report;
  const scope =
    omittedAttempts === 0
      ? ''
      : `This is attempt ${omittedAttempts + 1} alone: the Lab could not repeat why the run restarted. `;
  if (divergence !== undefined)
    return `${scope}Step ${divergence.step} differed from the recording: ${divergence.reason}`;
  const proof =
    reads === 0
      ? 'It read no key.'
      : `The same version at ${sameReads} of ${countText(reads, 'read')}.`;
  return `${scope}The run replayed as recorded. ${proof}`;
}
