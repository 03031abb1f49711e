/** Leads to a write in the run that made it. */
import { getInvocation } from '@stormglass/client';
import type { InvocationStatus, Moment } from '@stormglass/contract';
import { use, useEffect, useState } from 'react';
import { Link } from 'wouter';
import { listedRunAddress } from '../../../base/address/addresses.ts';
import { BackendContext } from '../../../base/backend/backend.ts';
import styles from './Panel.module.css';

/** Debounces the request, so that stepping quickly past a write sends none. */
const REST_MS = 80;

export function WriterLink({ write: { record, key } }: { readonly write: Moment }) {
  const backend = use(BackendContext);
  const invocation = 'invocation' in record ? record.invocation : undefined;
  const [found, setFound] = useState<{ invocation: string; run: InvocationStatus | undefined }>();
  useEffect(() => {
    if (invocation === undefined || backend === undefined) return undefined;
    let isWanted = true;
    const load = async () => {
      const response = await getInvocation(backend, invocation);
      if (isWanted) setFound({ invocation, run: response.ok ? response.value : undefined });
    };
    const timer = setTimeout(() => void load(), REST_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [backend, invocation]);
  if (invocation === undefined || backend === undefined) return null;
  if (found?.invocation !== invocation)
    return <span className={styles['link']}>The run that wrote it</span>;
  if (found.run === undefined) return <span>The run that wrote it cannot be opened.</span>;
  return (
    <Link
      href={listedRunAddress(found.run, { t: record.seq, key })}
      className={styles['link'] ?? ''}
    >
      The run that wrote it
    </Link>
  );
}
