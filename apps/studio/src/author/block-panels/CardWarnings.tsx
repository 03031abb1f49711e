/** The warnings in a block's panel. Those about its lines are under *When it runs*. */
import { PanelNotice } from '../panel-parts/parts.tsx';
import { withCode } from '../paths/Words.tsx';
import { useProblems } from '../problems/use-problems.ts';
import { WarningButtons } from '../problems/WarningButtons.tsx';
import { useBackend } from '../../base/backend/backend.ts';
import { showNote } from '../canvas/interaction-store.ts';
import type { Fix } from '../drawing/finding.ts';
import { applyFix } from '../edits/actions.ts';

export function CardWarnings({ card }: { readonly card: string }) {
  const backend = useBackend();
  const apply = (fix: Fix) =>
    void applyFix(backend, fix).then((refusal) => refusal && showNote(refusal));
  return useProblems()
    .filter((problem) => problem.card === card && problem.severity === 'warning' && !problem.mark)
    .map((warning) => {
      const {
        kind,
        isDismissed,
        headline: [what, advice],
      } = warning;
      return (
        <PanelNotice
          key={kind}
          asks={!isDismissed}
          data-testid={`warning-${kind}`}
          actions={<WarningButtons warning={warning} onFix={apply} />}
        >
          {isDismissed ? (
            <>Intended: {withCode(what)}</>
          ) : (
            <>
              <b>{withCode(what)}</b> {withCode(advice)}
            </>
          )}
        </PanelNotice>
      );
    });
}
