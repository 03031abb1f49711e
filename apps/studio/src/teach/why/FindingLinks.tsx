/** The other run of a finding, and the way to both in the Lab. */
import type { InvocationId } from '@stormglass/core';
import { FlaskConical } from 'lucide-react';
import { Link, useLocation } from 'wouter';
import { listedRunAddress, pairLabAddress } from '../../base/address/addresses.ts';
import { Button } from '../../base/ui/Button.tsx';
import type { Finding } from './findings.ts';

export function OtherRun({
  finding: { reader, writer, key },
  opened,
}: {
  readonly finding: Finding;
  readonly opened: InvocationId;
}) {
  if (writer === undefined)
    return 'It missed a write by a client, or by a run that is untraced or forgotten.';
  const isReader = reader.invocation === opened;
  const other = isReader ? writer : reader;
  return (
    <>
      {isReader ? 'This run missed a write of ' : 'This run’s write was missed by '}
      <Link href={listedRunAddress(other, { t: 'live', key })}>
        {other.dag ?? other.function} <code>{other.invocation}</code>
      </Link>
      .
    </>
  );
}

export function OpenBoth({ finding: { reader, writer, key } }: { readonly finding: Finding }) {
  const [, navigate] = useLocation();
  if (writer === undefined) return null;
  const open = () => navigate(pairLabAddress(reader.invocation, writer.invocation, key));
  return (
    <Button onPress={open}>
      <FlaskConical size={15} aria-hidden /> Open both in the Lab
    </Button>
  );
}
