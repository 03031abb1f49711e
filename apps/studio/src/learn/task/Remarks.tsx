/** Warns that a solution may keep the rules by a trick, such as writing the expected total. */
import type { Grade } from '@stormglass/lessons';

export function Remarks({ grade }: { readonly grade: Grade }) {
  if (grade.verdict !== 'holds' || grade.remarks === undefined) return null;
  return (
    <p>
      <strong>It keeps the rules, but does it still do the job?</strong> {grade.remarks.join(' ')}
    </p>
  );
}
