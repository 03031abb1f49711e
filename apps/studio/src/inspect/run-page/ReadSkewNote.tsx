/** The sentence that names the commit of which a run has read only a part. */
import { getInvocation } from '@stormglass/client';
import type { RunMarks } from '@stormglass/contract';
import { Link } from 'wouter';
import { listedRunAddress, subjectOf } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';

interface ReadSkewNoteProps {
  readonly mark: NonNullable<RunMarks['read-skew']>[number];
}

export function ReadSkewNote({ mark: { key, seen, other } }: ReadSkewNoteProps) {
  const backend = useBackend();
  const { value: writer } = useRequest(['skew writer', other], () => getInvocation(backend, other));
  return (
    <p data-testid="read-skew">
      It saw only a part of what{' '}
      {writer ? (
        <Link href={listedRunAddress(writer)}>{subjectOf(writer).name}</Link>
      ) : (
        'another run'
      )}{' '}
      committed: the new <code>{seen}</code>, but the old <code>{key}</code>.
    </p>
  );
}
