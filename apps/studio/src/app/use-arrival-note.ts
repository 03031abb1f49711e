/** Says, once the canvas is there, the sentence that a link has left as the state of the history entry. */
import { useEffect } from 'react';
import { tell } from '../canvas/interactions/interaction-store.ts';

export function useArrivalNote(): void {
  useEffect(() => {
    const note: unknown = history.state;
    if (typeof note !== 'string') return;
    tell(note);
    history.replaceState(null, '');
  }, []);
}
