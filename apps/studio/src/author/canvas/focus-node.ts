/** A node's element on the canvas. */
import type { NodeId } from '@stormglass/core';

export const nodeElement = (node: NodeId): HTMLElement | null =>
  document.querySelector(`.react-flow__node[data-id="${CSS.escape(node)}"]`);

export const focusNode = (node: NodeId): void => nodeElement(node)?.focus({ preventScroll: true });
