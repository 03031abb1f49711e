/** A webhook of blocks that saves an order, asks above 500, and charges. */
import type { DagEdge, DagNode } from '@stormglass/core';

export const field = (name: string) => ({ $field: `request.${name}` });

export const blockNode = (id: string, name: string, form: object): DagNode => ({
  id,
  function: name,
  arguments: { form: { ...form, from: ['request'] } },
});

/** @param amount the charge's row `amount` */
export function orderDag(amount: unknown = field('total')): { nodes: DagNode[]; edges: DagEdge[] } {
  const put = { key: { $text: ['order:', field('id')] }, value: { $field: 'request' } };
  const body = { order: field('id'), amount };
  const charge = { method: 'POST', url: 'https://pay.example/charge', body };
  return {
    nodes: [
      { id: 'request', function: 'blockStart' },
      blockNode('put-order', 'blockPut', { block: 'put', ...put }),
      { id: 'approve', wait: { answer: 'yes-no', timeoutMs: 3 * 86_400_000 } },
      blockNode('post-charge', 'blockRequest', { block: 'request', ...charge }),
    ],
    edges: [
      { from: 'request', to: 'put-order', parameter: 'from1' },
      { from: 'put-order', to: 'approve', when: 'result.total > 500' },
      { from: 'approve', to: 'post-charge', when: 'result.ok' },
      { from: 'put-order', to: 'post-charge', when: 'else' },
      { from: 'request', to: 'post-charge', parameter: 'from1' },
    ],
  };
}
