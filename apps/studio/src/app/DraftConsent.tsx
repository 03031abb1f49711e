/** Asks before *Send traffic* changes real keys for good with a draft, as *Run* does. */
import { type ReactNode, useCallback, useState } from 'react';
import type { DraftRisk } from '../author/problems/draft-risks.ts';
import { useBackend } from '../base/backend/backend.ts';
import { DraftConsentContext } from '../base/traffic/draft-consent.ts';
import { lazyComponent } from '../base/ui/lazy-component.ts';
import { Suspense } from '../base/ui/Suspense.tsx';

const RealKeysDialog = lazyComponent(
  async () => (await import('./RealKeysDialog.tsx')).RealKeysDialog,
);

interface Question {
  readonly risks: readonly DraftRisk[];
  readonly answer: (mayCall: boolean) => void;
}

export function DraftConsent({ children }: { readonly children: ReactNode }) {
  const backend = useBackend();
  const [question, setQuestion] = useState<Question>();
  const ask = useCallback(async () => {
    const risks = (await import('./RealKeysDialog.tsx')).unacceptedRisksOf(backend);
    if (risks.length === 0) return true;
    const mayCall = await new Promise<boolean>((answer) => setQuestion({ risks, answer }));
    setQuestion(undefined);
    return mayCall;
  }, [backend]);
  return (
    <DraftConsentContext value={ask}>
      {children}
      <Suspense>
        {question && (
          <RealKeysDialog
            risks={question.risks}
            action="Send traffic"
            onRun={() => question.answer(true)}
            onClose={() => question.answer(false)}
          />
        )}
      </Suspense>
    </DraftConsentContext>
  );
}
