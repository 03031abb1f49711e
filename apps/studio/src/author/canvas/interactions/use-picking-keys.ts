/**
 * The keys while a target is picked: arrows and digits choose, Enter connects, Esc leaves. 0 offers whole
 * cards in place of ports, and R the ports that a loop could lead back to. A click is a drop.
 */
import { type RefObject, useEffect } from 'react';
import type { NodeId } from '@stormglass/core';
import { type Backend, useBackend } from '../../../base/backend/backend.ts';
import { edgeBetween } from '../../../base/document/lines.ts';
import type { Output } from '../../../base/document/outputs.ts';
import { goesByCode } from '../../../base/ui/commands.ts';
import { getSketch } from '../../drawing/use-drawing.ts';
import { drawLink, repeatAlong } from '../gestures.ts';
import { labelOf, nameOf, targetsOf } from '../links.ts';
import {
  announce,
  interact,
  type Interaction,
  interactionStore,
  showNote,
  stopInteraction,
  type TargetKind,
} from '../interaction-store.ts';
import { nodeUnder } from './pointer-targets.ts';
import { endLink } from './dragged-link.ts';

type Picking = Extract<Interaction, { kind: 'picking-target' }>;

/** Offers the targets of the first of these kinds that has any. False if none has. */
export function startPicking(
  backend: Backend,
  from: NodeId,
  output: Output,
  kinds: readonly TargetKind[] = ['parameter', 'after', 'back'],
): boolean {
  const [sketch, source] = [getSketch(backend), { ...output, node: from }];
  for (const offers of kinds) {
    const targets = targetsOf(sketch, source, offers);
    if (targets.length === 0) continue;
    interact({ kind: 'picking-target', from, output, offers, targets, active: 0 });
    const places = targets.length === 1 ? '1 place fits' : `${targets.length} places fit`;
    const purpose = { parameter: '', after: ' to come after it', back: ' to repeat from' }[offers];
    announce(
      `Connecting from ${nameOf(from)}, ${labelOf(sketch, source) || 'result'}. ${places}${purpose}.`,
    );
    return true;
  }
  showNote(`Nothing here can come after ${nameOf(from)}.`);
  return false;
}

function toggle(backend: Backend, { from, output, offers }: Picking, kind: TargetKind): void {
  startPicking(backend, from, output, [offers === kind ? 'parameter' : kind]);
}

function activate(picking: Picking, index: number): void {
  const active = (index + picking.targets.length) % picking.targets.length;
  const target = picking.targets[active];
  interact({ ...picking, active });
  if (target !== undefined)
    announce(`${target.parameter === undefined ? '' : `${target.parameter} of `}${target.node}.`);
}

function finish(backend: Backend, picking: Picking, index: number): void {
  const target = picking.targets[index];
  if (target === undefined) return;
  stopInteraction();
  const source = { ...picking.output, node: picking.from };
  if (picking.offers === 'back')
    repeatAlong(edgeBetween(getSketch(backend).document, source, target));
  else drawLink(backend, source, target);
}

function press(backend: Backend, picking: Picking, key: string): boolean {
  if (key === 'ArrowDown' || key === 'ArrowRight') activate(picking, picking.active + 1);
  else if (key === 'ArrowUp' || key === 'ArrowLeft') activate(picking, picking.active - 1);
  else if (key === 'Enter') finish(backend, picking, picking.active);
  else if (/^[1-9]$/u.test(key)) finish(backend, picking, Number(key) - 1);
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
    const onClick = (event: MouseEvent) => {
      const { interaction } = interactionStore.getState();
      if (
        interaction.kind !== 'picking-target' ||
        (nodeUnder(event) ?? interaction.from) === interaction.from
      )
        return;
      event.stopPropagation();
      endLink(backend, event, { ...interaction.output, kind: 'result', node: interaction.from });
    };
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    element.addEventListener('keydown', onKeyDown, options);
    element.addEventListener('click', onClick, options);
    return () => listening.abort();
  }, [backend, region]);
}
