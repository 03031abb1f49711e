/** Says why the figures of health are missing, or leave runs out. */
import { namesText } from '../../base/text/phrases.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import type { Health } from '../../base/backend/use-health.ts';

function gapText({ overview, problem }: Health): string | undefined {
  if (problem !== undefined)
    return `The figures are ${overview ? 'out of date' : 'missing'}. ${problem.detail}`;
  if (overview?.silentMachines !== undefined)
    return `No answer from ${namesText(overview.silentMachines)}, so runs may be missing.`;
  if (overview?.incomplete === true)
    return 'The history has forgotten a part of this time, so runs are missing. See HISTORY_MB.';
  return overview?.writeSkewsIncomplete === true
    ? 'Not all runs have been compared yet, so write skew may be missing.'
    : undefined;
}

export function HealthNotice({ health }: { readonly health: Health }) {
  const text = gapText(health);
  return text !== undefined && <Notice tone="warning">{text}</Notice>;
}
