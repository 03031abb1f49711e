/** The command that gives a block's node its form. Pure. */
import type { DagNode } from '@stormglass/core';
import type { Command } from './command.ts';
import { optionsOf } from './document.ts';
import { FORM_PORT, type StoredForm } from './forms.ts';

/** Its kind and its sources come first, where a reader of the file looks for them. */
export function formCommand(node: DagNode, { from, ofCaller, ...form }: StoredForm): Command {
  const sources = { ...(from?.length ? { from } : {}), ...(ofCaller?.length ? { ofCaller } : {}) };
  const stored = { ...{ block: form.block }, ...sources, ...form };
  const options = { ...optionsOf(node), arguments: { ...node.arguments, [FORM_PORT]: stored } };
  return { type: 'set-options', id: node.id, options };
}
