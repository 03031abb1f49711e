import { useEffect, useState } from 'react';
import { call } from '../../../base/class/api.ts';
import { useClass } from '../../../base/class/class-store.ts';

const INTERVAL_MS = 1_000;

/** The latest answer to a GET that is repeated while the class is connected. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the light pages have no schemas
export function usePolled<T>(path: string): readonly T[] | undefined {
  const isConnected = useClass(({ status }) => status === 'connected');
  const [list, setList] = useState<readonly T[]>();
  useEffect(() => {
    let isWanted = isConnected;
    const poll = async () => {
      if (!isWanted) return;
      const response = await call<T[]>('GET', path);
      if (response.ok) setList(response.value);
      setTimeout(() => void poll(), INTERVAL_MS);
    };
    void poll();
    return () => {
      isWanted = false;
    };
  }, [path, isConnected]);
  return list;
}
