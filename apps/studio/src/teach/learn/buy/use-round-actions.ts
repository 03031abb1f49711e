/** The presenter's requests on the wall. One runs at a time, and a refusal becomes the class's notice. */
import type { ShopRepairs } from '@stormglass/contract';
import { useState } from 'react';
import { call, type Method } from '../../../base/class/api.ts';
import { classStore } from '../../../base/class/class-store.ts';
import type { Repair } from './Repairs.tsx';

/** Opening a round waits for the runs of the one before, which may have to take turns. */
const TIMEOUT_MS = 120_000;

export function useRoundActions() {
  const [isBusy, setBusy] = useState(false);
  async function request<T>(method: Method, path: string, body?: unknown): Promise<T | undefined> {
    setBusy(true);
    const response = await call<T>(method, path, body, TIMEOUT_MS);
    setBusy(false);
    classStore.setState({ refusal: response.ok ? undefined : response.problem.detail });
    return response.ok ? response.value : undefined;
  }
  const findRepairs = () => request<ShopRepairs>('GET', '/class/repairs');
  const open = (repair: Repair | undefined) =>
    request('POST', '/class/rounds', { draft: repair?.draft, repair: repair?.kind });
  /** Leaves out a repair that is no longer offered, as after it was published. */
  async function openWithRepair(kind: string | undefined): Promise<void> {
    const found = kind === undefined ? { repairs: [] } : await findRepairs();
    if (found === undefined) return;
    await open(found.repairs.find((repair) => repair.kind === kind && repair.draft !== undefined));
  }
  return { isBusy, findRepairs, open, openWithRepair };
}
