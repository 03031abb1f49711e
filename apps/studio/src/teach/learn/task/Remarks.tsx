/** The remarks on a solution that holds, and the scope of its search. */
import type { Grade } from '@stormglass/lessons';

export function Remarks({ grade }: { readonly grade: Grade }) {
  if (grade.verdict !== 'holds') return null;
  return (
    <>
      {grade.remarks !== undefined && (
        <p>
          <strong>But does it still do the job?</strong> {grade.remarks.join(' ')}
        </p>
      )}
      <p>
        <small>{grade.scope}</small>
      </p>
    </>
  );
}
