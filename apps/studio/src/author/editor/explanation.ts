/**
 * A type, a sentence about it and an example, as the editor draws them on hover and beside completions.
 */
import type { CloudMember } from '@stormglass/core';

export const CLOUD_TYPE = 'cloud: Cloud';
export const CLOUD_DOC = 'The state of the cluster: keys, lattices and messages. Not a port.';

/** The members of `cloud` and of `cloud.lattice` in one language, by name. */
export type Members = Readonly<Record<'cloud' | 'lattice', Readonly<Record<string, CloudMember>>>>;

export interface Explanation {
  readonly code: string;
  readonly doc: string;
  readonly example?: string;
}

export function explanationOf(
  name: string,
  { type, description, example }: CloudMember,
): Explanation {
  const lines = type.split('\n').map((line) => `${name}${line}`);
  return { code: lines.join('\n'), doc: description, example };
}

export function drawExplanation({ code, doc, example }: Explanation): HTMLElement {
  const box = document.createElement('div');
  box.className = 'cm-explanation';
  const type = document.createElement('pre');
  type.textContent = code;
  const sentence = document.createElement('p');
  sentence.textContent = doc;
  box.append(type, sentence);
  if (example !== undefined) {
    const usage = document.createElement('code');
    usage.textContent = example;
    box.append(usage);
  }
  return box;
}
