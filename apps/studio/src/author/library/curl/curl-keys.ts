/** Puts this run's key in the place of the idempotency keys of a `curl` command's body. Pure. */
import { isIdempotencyHeader } from '@stormglass/core';
import { FIXED_KEY_EFFECT } from '../../../base/document/fixed-key.ts';
import { type Member, RUN_KEY, type Template } from './template.ts';
import type { Note } from './shell-words.ts';

/** Whether a header, or a member of a body, holds an idempotency key. Services name both alike. */
const isKeyMember = ([name, value]: Member): boolean =>
  isIdempotencyHeader(name.trim()) &&
  ('text' in value || ('value' in value && typeof value.value === 'number'));

export const noteOfRunKey = (name: string): string =>
  `${name} gets this run’s key. With one key for all runs, the service would act only once.`;

/** A body that stays one text has no member to replace. */
function noteKeysInText(text: string, note: Note): void {
  for (const name of new URLSearchParams(text).keys())
    if (isIdempotencyHeader(name))
      note(`${name} ${FIXED_KEY_EFFECT} Put this run’s key in its place.`);
}

export function withRunKeys(body: Template, note: Note): Template {
  if ('text' in body)
    noteKeysInText(body.text.filter((part) => typeof part === 'string').join(''), note);
  let count = 0;
  const memberOf = ([name, value]: Member): Member => {
    if (!isKeyMember([name, value])) return [name, replaced(value)];
    note(noteOfRunKey(name));
    count += 1;
    // Under one key, a service would take the requests of a batch for one.
    return [name, { text: count === 1 ? [RUN_KEY] : [RUN_KEY, `-${count}`] }];
  };
  function replaced(template: Template): Template {
    if ('items' in template) return { items: template.items.map((item) => replaced(item)) };
    return 'members' in template
      ? { members: template.members.map((member) => memberOf(member)) }
      : template;
  }
  return replaced(body);
}
