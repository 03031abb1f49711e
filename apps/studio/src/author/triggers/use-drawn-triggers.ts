/** The open DAG's triggers as its canvas shows them: the published ones, with the draft's changes. */
import { type TriggerDetail, triggerDetail } from '@stormglass/contract';
import { documentOf, useOpenDocument } from '../../base/document/document-store.ts';
import { useTriggers } from './use-triggers.ts';

export interface DrawnTrigger {
  readonly trigger: TriggerDetail;
  readonly published: TriggerDetail | undefined;
  readonly state: 'published' | 'changed' | 'deleted';
}

export function useDrawnTriggers() {
  const dag = useOpenDocument(({ name }) => name);
  const changes = useOpenDocument((open) => documentOf(open).triggers) ?? [];
  const { all = [], shown = [] } = useTriggers({ kind: 'dag', name: dag });
  const names = new Set([...shown, ...changes].map(({ name }) => name));
  const drawn = [...names].flatMap((name): DrawnTrigger | [] => {
    const [published, change] = [
      // Another DAG may have taken the name of a trigger that is still a draft.
      shown.find((one) => one.name === name),
      changes.find((candidate) => candidate.name === name),
    ];
    if (change?.body === undefined)
      return published
        ? { trigger: published, published, state: change ? 'deleted' : 'published' }
        : [];
    const { data } = triggerDetail.safeParse({
      enabled: true,
      ...change.body,
      name,
      dag,
      etag: '',
    });
    return data ? { trigger: data, published, state: 'changed' } : [];
  });
  const { url, http } = all.find((one) => one.url !== undefined) ?? {};
  /** The address of the server's endpoints, if it has one yet. */
  const origin = url?.slice(0, url.length - (http?.path.length ?? 0));
  return { dag, drawn, origin, taken: [...all, ...changes].map(({ name }) => name) };
}
