/** Shows, once, the note that the previous screen passed in `history.state`. */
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
