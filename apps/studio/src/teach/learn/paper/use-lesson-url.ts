import type { ClassDetail } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { serverUrl } from '../../../base/address/base-path.ts';
import { call } from '../../../base/class/api.ts';
import { mayPresent, useClass } from '../../../base/class/class-store.ts';
import { isPacked } from '../page-parts.ts';

const isOnlyHere = ['', 'localhost', '127.0.0.1', '[::1]'].includes(location.hostname);

/** The address at which a phone finds the lesson; `undefined` if only this machine can reach it. */
export function useLessonUrl(id: string): string | undefined {
  const mayAsk = useClass(mayPresent);
  const [server, setServer] = useState(isOnlyHere ? undefined : serverUrl());
  useEffect(() => {
    if (!isOnlyHere || !mayAsk) return;
    void call<ClassDetail>('GET', '/class').then(
      (detail) =>
        detail.ok && detail.value.isOpenToNetwork && setServer(detail.value.addresses[0]?.url),
    );
  }, [mayAsk]);
  return server && (isPacked ? new URL(location.pathname, server).href : `${server}/learn/${id}`);
}
