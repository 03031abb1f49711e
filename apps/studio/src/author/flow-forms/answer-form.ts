/** A wait's `answer` as the text of one field, and back. Pure. */
import { dagBody } from '@stormglass/contract';
import { FLOW_LIMITS, type Wait } from '@stormglass/core';

/** Choices that have a comma or begin like a list are shown as JSON. */
export function answerText(answer: Wait['answer']): string | undefined {
  if (answer === undefined || answer === 'yes-no') return answer;
  const text = answer.join(', ');
  return JSON.stringify(answerOf(text)) === JSON.stringify(answer) ? text : JSON.stringify(answer);
}

export function answerOf(typed = ''): Wait['answer'] {
  const text = typed.trim();
  if (text === '' || text === 'yes-no') return text || undefined;
  try {
    const list: unknown = JSON.parse(text);
    if (Array.isArray(list)) return list.map(String);
  } catch {
    // Then it is a list with commas.
  }
  return text
    .split(',')
    .map((one) => one.trim())
    .filter((one) => one !== '');
}

export const answerError = (text: string): string | undefined =>
  dagBody.safeParse({ nodes: [{ id: 'a', wait: { answer: answerOf(text) } }] }).success
    ? undefined
    : `Type yes-no, or up to ${FLOW_LIMITS.choicesMax} different choices with commas between them.`;
