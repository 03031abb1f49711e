/** The value that the port of a new function gets from the card before it. Pure. */
import type { NodeId } from '@stormglass/core';
import type { Preview } from '../../base/blocks/preview.ts';
import type { Command } from '../../base/document/command.ts';
import { isFieldChip, originOf } from '../../base/document/form-values.ts';
import { portFieldCommands } from '../drawing/form-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { fieldGroupsOf } from '../example/fields.ts';

/** Gives a port whose line brings a whole result the field of the port's name, if that result has one. */
export function namedFieldCommands(
  sketch: Sketch,
  preview: Preview,
  id: NodeId,
): readonly Command[] {
  const { from, port, output } =
    sketch.drawing.lines.find((line) => line.to === id && line.port !== undefined) ?? {};
  if (port === undefined || output?.value !== undefined) return [];
  const chip = fieldGroupsOf(sketch, preview, id)
    .find(({ source }) => source === from)
    ?.fields.map((field) => field.chip)
    .filter(isFieldChip)
    .find((candidate) => {
      const [name, inner] = originOf(candidate).names;
      return name === port && inner === undefined;
    });
  const commands = chip === undefined ? [] : portFieldCommands(sketch, id, port, chip);
  return typeof commands === 'string' ? [] : commands;
}
