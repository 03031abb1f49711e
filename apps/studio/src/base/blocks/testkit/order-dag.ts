/** A webhook of blocks that saves an order, asks above 500, and charges. */
import type { DagEdge, DagNode } from '@stormglass/core';

export const TEMPLATE = { $template: true };
export const field = (...path: string[]) => ({ port: 'fields', path });

/** @param amount the template of the charge's row `amount` */
export function orderDag(amount: object = { text: [field('total')] }): {
  nodes: DagNode[];
  edges: DagEdge[];
} {
  const members = [
    ['order', { text: [field('id')] }],
    ['amount', amount],
  ];
  const charge = { method: 'POST', url: 'https://pay.example/charge', body: TEMPLATE };
  return {
    nodes: [
      { id: 'request', function: 'requestFields' },
      {
        id: 'put-order',
        function: 'putKeyByFields',
        arguments: { key: TEMPLATE, templates: { key: { text: ['order:', field('id')] } } },
      },
      { id: 'approve', wait: { answer: 'yes-no', timeoutMs: 3 * 86_400_000 } },
      {
        id: 'post-charge',
        function: 'httpRequest',
        arguments: { ...charge, templates: { body: { members } } },
      },
    ],
    edges: [
      { from: 'request', to: 'put-order', parameter: 'value' },
      { from: 'request', to: 'put-order', parameter: 'fields' },
      { from: 'put-order', to: 'approve', when: 'result.total > 500' },
      { from: 'approve', to: 'post-charge', when: 'result.ok' },
      { from: 'put-order', to: 'post-charge', when: 'else' },
      { from: 'request', to: 'post-charge', parameter: 'fields' },
    ],
  };
}
