/** The mark of a search. A tick needs every order of something concurrent tried, and all of it judged. */
import { conclusionOf, type SearchResult } from '@stormglass/contract/lab';
import { Check, CircleDashed, OctagonAlert } from 'lucide-react';

export function ConclusionMark({ result }: { readonly result: SearchResult | undefined }) {
  const conclusion = result && conclusionOf(result);
  if (conclusion === 'broken')
    return <OctagonAlert size={15} color="var(--mark-conflict)" aria-label="Broken:" />;
  if (conclusion === 'holds' && result?.missingKeys.length === 0 && !result.blindSpots)
    return <Check size={15} color="var(--success-ink)" data-testid="tick" aria-hidden />;
  return <CircleDashed size={15} color="var(--ink-tertiary)" aria-hidden />;
}
