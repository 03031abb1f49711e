/** The endpoints whose callers could replace a block's form, and so its URL, key or secrets. Pure. */
import type { TriggerBody, TriggerDetail } from '@stormglass/contract';
import { type DagName, type DagOf, settingOf } from '@stormglass/core';
import { fillsTemplates, isStartNode } from '../../base/document/block-functions.ts';
import { calleeKey, type Callees } from '../../base/document/callees.ts';
import type { SetTrigger } from '../../base/document/commands/set-trigger.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { FORM_PORTS, storedFormOf, takesForm } from '../../base/document/forms.ts';
import { openPortsOf } from '../triggers/open-ports.ts';
import { bodyOf, formOf } from '../triggers/trigger-form.ts';

export interface OpenEndpoint {
  readonly name: string;
  readonly dag: DagName;
  /** Closes those ports and no others. Absent for the endpoint of a DAG that runs this one. */
  readonly close: SetTrigger | undefined;
}

/** @param reached the published triggers that run the DAG, also from outside, and have no draft */
export function openEndpointsOf(
  { name: own, document }: { readonly name: DagName; readonly document: DagDocument },
  reached: readonly TriggerDetail[],
  callees: Callees | undefined,
  dagOf: DagOf,
): OpenEndpoint[] {
  const { nodes, triggers: changes = [] } = document;
  const withForms = nodes.filter(
    (node) =>
      storedFormOf(node) !== undefined || takesForm(callees?.get(calleeKey(node))?.parameters),
  );
  if (withForms.length === 0) return [];
  const isOfForm = (port: string, dag: DagName) =>
    FORM_PORTS.some((name) =>
      dag === own
        ? withForms.some(({ id }) => port === `${id}.${name}`)
        : port.endsWith(`.${name}`),
    );
  const others = openPortsOf(document, (name) => callees?.get(name), dagOf)
    .filter(
      ({ node, hasValue }) =>
        hasValue &&
        !nodes.some(
          (candidate) =>
            candidate.id === node && (isStartNode(candidate) || fillsTemplates(candidate)),
        ),
    )
    .map(({ node, name }) => `${node}.${name}`);
  const endpoints: { name: string; dag: DagName; body: TriggerBody; etag: string | undefined }[] = [
    ...changes.flatMap(({ name, body, etag }) =>
      body?.http ? { name, dag: own, body, etag } : [],
    ),
    ...reached.flatMap((trigger) => {
      const { name, dag, http, etag, enabled } = trigger;
      const body = bodyOf(formOf(trigger, new Date(0)), enabled);
      return http && dag !== undefined ? { name, dag, body, etag } : [];
    }),
  ];
  return endpoints.flatMap(({ name, dag, body, etag }) => {
    const opened = settingOf(
      { open: body.open ?? undefined, edition: body.edition ?? undefined },
      'open',
    );
    if (opened !== '*' && !opened.some((port) => isOfForm(port, dag))) return [];
    const open = (opened === '*' ? others : opened).filter((port) => !isOfForm(port, dag));
    const close = { type: 'set-trigger', name, body: { ...body, open }, etag } as const;
    return { name, dag, close: dag === own ? close : undefined };
  });
}
