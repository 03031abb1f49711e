/** Leads from a run that started again to the Lab, which plays its race without validation. */
import { Link } from 'wouter';
import { runLabAddress } from '../../address/addresses.ts';
import { useRunConflicts } from '../../backend/run-conflicts.ts';

export function RaceLink({ run }: { readonly run: string }) {
  const race = useRunConflicts((state) => state.race);
  if (race === undefined) return null;
  const { attempt, key, other } = race;
  return (
    <Link href={runLabAddress(run, { with: other, key, refused: attempt })}>
      Play its race at Causal
    </Link>
  );
}
