/** A key that a run read or wrote, leading to that version on the key's page. */
import { Link } from 'wouter';
import { keyAddress } from '../../address/addresses.ts';

interface KeyLinkProps {
  readonly access: {
    readonly key: string;
    readonly etag?: string | undefined;
    readonly invocation: string;
  };
}

export function KeyLink({ access: { key, etag, invocation } }: KeyLinkProps) {
  return (
    <Link href={keyAddress(key, etag, invocation)} title={key}>
      {key}
    </Link>
  );
}
