/**
 * The keys while a target is picked: arrows and digits choose, Enter connects, Esc leaves. 0 offers titles
 * in place of parameters, and R the parameters that a loop could lead back to.
 */
import { type RefObject, useEffect } from 'react';
import type { NodeId } from '@stormglass/core';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import { getCallees } from '../../../base/document/callee-store.ts';
import { getDocument } from '../../../base/document/document-store.ts';
import { type Output, outputText } from '../../../base/document/outputs.ts';
import { goesByCode } from '../../../base/ui/commands.ts';
import { connectPorts } from '../gestures.ts';
import {
  announce,
  interact,
  type Interaction,
  interactionStore,
  showNote,
  stopInteraction,
  type TargetKind,
} from '../interaction-store.ts';
import { linkEdge } from '../link-edge.ts';
import { targetsOf } from './link-targets.ts';

type Picking = Extract<Interaction, { kind: 'picking-target' }>;

/** Offers the targets of the first of these kinds that has any. */
export function startPicking(
  backend: Backend,
  from: NodeId,
  output: Output,
  kinds: readonly TargetKind[] = ['parameter', 'after', 'back'],
): void {
  const callees = getCallees(backend) ?? new Map();
  for (const offers of kinds) {
    const targets = targetsOf(getDocument(), callees, { node: from, ...output }, offers);
    if (targets.length === 0) continue;
    interact({ kind: 'picking-target', from, output, offers, targets, active: 0 });
    const places = targets.length === 1 ? '1 place fits' : `${targets.length} places fit`;
    const purpose = { parameter: '', after: ' to come after', back: ' to repeat from' }[offers];
    announce(`Connecting from ${from}, ${outputText(output)}. ${places}${purpose}.`);
    return;
  }
  showNote(`Nothing here can take the result of ${from}.`);
}

function toggle(backend: Backend, { from, output, offers }: Picking, kind: TargetKind): void {
  startPicking(backend, from, output, [offers === kind ? 'parameter' : kind]);
}

function activate(picking: Picking, index: number): void {
  const active = (index + picking.targets.length) % picking.targets.length;
  const target = picking.targets[active];
  interact({ ...picking, active });
  if (target !== undefined) announce(`${target.parameter ?? 'Title'} of ${target.node}.`);
}

function finish(picking: Picking, index: number): void {
  const target = picking.targets[index];
  if (target === undefined) return;
  stopInteraction();
  const edge = linkEdge({ node: picking.from, ...picking.output }, target);
  if (picking.offers === 'back') interact({ kind: 'repeating', node: edge.from, backEdge: edge });
  else connectPorts(edge);
}

function press(backend: Backend, picking: Picking, key: string): boolean {
  if (key === 'ArrowDown' || key === 'ArrowRight') activate(picking, picking.active + 1);
  else if (key === 'ArrowUp' || key === 'ArrowLeft') activate(picking, picking.active - 1);
  else if (key === 'Enter') finish(picking, picking.active);
  else if (/^[1-9]$/u.test(key)) finish(picking, Number(key) - 1);
  else if (key === '0') toggle(backend, picking, 'after');
  else if (key === 'r') toggle(backend, picking, 'back');
  else if (key === 'Escape') {
    stopInteraction();
    announce('Not connected.');
  } else return false;
  return true;
}

export function usePickingKeys(region: RefObject<HTMLDivElement | null>): void {
  const backend = useBackend();
  useEffect(() => {
    const element = region.current;
    if (element === null) return undefined;
    const onKeyDown = (event: KeyboardEvent) => {
      const { interaction } = interactionStore.getState();
      // A French keyboard writes digits only with Shift.
      const key = goesByCode(event) ? event.code.slice(-1).toLowerCase() : event.key;
      if (key === 'r' && (event.ctrlKey || event.metaKey)) return;
      if (interaction.kind !== 'picking-target' || !press(backend, interaction, key)) return;
      event.preventDefault();
      event.stopPropagation();
    };
    element.addEventListener('keydown', onKeyDown, { capture: true });
    return () => element.removeEventListener('keydown', onKeyDown, { capture: true });
  }, [backend, region]);
}
