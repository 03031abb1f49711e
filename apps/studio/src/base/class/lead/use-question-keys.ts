/** While a question is on the wall, Next and `R` belong to it, so that a clicker can reveal. */
import type { QuestionStatus } from '@stormglass/contract';
import { useEffect } from 'react';
import { isForStep } from '../../ui/commands.ts';
import { setQuestionStatus } from '../class-actions.ts';
import { sendLead } from '../class-link.ts';

const NEXT_CODES = new Set(['ArrowRight', 'PageDown', 'Space', 'Period']);
const BACK_CODES = new Set(['ArrowLeft', 'PageUp']);

export function useQuestionKeys(status: QuestionStatus | undefined): void {
  useEffect(() => {
    if (status === undefined) return undefined;
    const listen = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.metaKey || event.altKey || !isForStep(event)) return;
      const isNext = NEXT_CODES.has(event.code);
      if (status === 'shown') {
        // A newer lead puts the question away, also at the last step, where the place stays the same.
        if (isNext) sendLead();
      } else if (isNext || event.code === 'KeyR') {
        event.preventDefault();
        if (!event.repeat) void setQuestionStatus('shown');
      } else if (status === 'open' && BACK_CODES.has(event.code)) event.preventDefault();
    };
    // Capturing comes before the screen's own commands, which leave a prevented key alone.
    window.addEventListener('keydown', listen, { capture: true });
    return () => window.removeEventListener('keydown', listen, { capture: true });
  }, [status]);
}
