/** The commands that change a wait, and keep its lines true to its outcomes. Pure. */
import type { DagNode, NodeId, Wait } from '@stormglass/core';
import type { Line } from '../../base/blocks/drawing.ts';
import { LATE } from '../../base/blocks/outcomes.ts';
import type { Command } from '../../base/document/command.ts';
import { optionsOf } from '../../base/document/document.ts';
import { isFieldChip, originOf } from '../../base/document/form-values.ts';
import { chipsInForm, storedFormOf } from '../../base/document/forms.ts';
import { outputKindOf } from '../../base/text/conditions.ts';
import { declaredWhensOf, type WaitKind, waitKindOf } from '../../base/text/wait-outcomes.ts';
import { APPROVAL } from '../library/blocks.ts';
import {
  acceptCommands,
  askLateCommands,
  connectCommands,
  type Edit,
  removeLineCommands,
} from '../drawing/line-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';

const VALUE_PROMPT = 'What is the value?';

export function withKind(wait: Wait, kind: WaitKind): Wait {
  const { timeoutMs = APPROVAL.wait.timeoutMs } = wait;
  const isOwn = ![undefined, APPROVAL.wait.prompt, VALUE_PROMPT].includes(wait.prompt);
  const prompt = isOwn ? wait.prompt : kind === 'value' ? VALUE_PROMPT : APPROVAL.wait.prompt;
  if (kind === 'time') return { answer: undefined, prompt: undefined, timeoutMs };
  const answers = { approval: 'yes-no' as const, choices: ['accept', 'reject'], value: undefined };
  return { answer: answers[kind], prompt };
}

/** The fields of a wait's answer that the blocks after it use. */
export function usedFieldsOf(nodes: readonly DagNode[], wait: NodeId): string[] {
  const origins = nodes
    .flatMap((node) => storedFormOf(node) ?? [])
    .flatMap((form) => chipsInForm(form).filter(isFieldChip).map(originOf));
  return [
    ...new Set(
      origins.flatMap(({ node, isError, names }) =>
        node === wait && !isError ? names.slice(0, 1) : [],
      ),
    ),
  ];
}

const isLate = ({ output }: Line): boolean => outputKindOf(output) === 'timeout';

export const lateLinesOf = ({ drawing }: Sketch, id: NodeId): Line[] =>
  drawing.lines.filter((line) => line.from === id && isLate(line));

/** Gives *Timed out* one line to this card, or says that it is meant to have none. */
export function lateCommands(sketch: Sketch, id: NodeId, to: string | undefined): Edit {
  const cut = removeLineCommands(sketch, new Set(lateLinesOf(sketch, id).map(({ key }) => key)));
  const after = sketch.after(cut);
  const open = after.card(id)?.outcomes.filter(({ isOpen }) => isOpen) ?? [];
  const added =
    to === undefined
      ? open.flatMap((outcome) => acceptCommands(id, outcome))
      : connectCommands(after, { from: id, output: LATE }, to);
  return typeof added === 'string' ? added : [...cut, ...added];
}

type When = string | undefined;

/** The conditions that mean the same in the kinds of wait, with the choices that `withKind` gives. */
const ALIKE: readonly (readonly When[])[] = [
  [undefined, 'result.ok', 'result.choice == "accept"'],
  ['!result.ok', 'result.choice == "reject"'],
];

/** The answer that takes the place of one that is gone: the one renamed choice, or one of its meaning. */
function successorsOf(when: When, before: readonly When[], after: readonly When[]): When[] {
  const changed = after.filter((one, at) => one !== before[at]);
  const areChoices = [...before, ...after].every((one) => one?.startsWith('result.choice'));
  if (areChoices) return before.length === after.length && changed.length === 1 ? changed : [];
  return after.filter((one) => ALIKE.some((alike) => alike.includes(when) && alike.includes(one)));
}

/**
 * The line of an answer that is gone would never be taken, and a plain one would be taken after No. So such
 * a line moves to the answer that takes its place, or else goes.
 */
export function waitCommands(sketch: Sketch, id: NodeId, changed: Wait): Edit {
  const node = sketch.card(id)?.node;
  if (node?.wait === undefined) return `${id} is no longer there.`;
  const wait = { ...node.wait, ...changed };
  const answersOf = (own: Wait): readonly (string | undefined)[] => {
    const whens = declaredWhensOf({ ...node, wait: own }).filter((when) => when !== 'timeout');
    return whens.length === 0 ? [undefined] : whens;
  };
  const [before, after] = [answersOf(node.wait), answersOf(wait)];
  const leaving = sketch.drawing.lines.filter(({ from }) => from === id);
  const isSwitch = 'answer' in changed;
  // A wait for a time always times out, so with a line for that its plain line would never be taken.
  const becomesTime = isSwitch && waitKindOf(wait) === 'time';
  const lost = leaving.filter((line) =>
    isLate(line)
      ? becomesTime
      : before.includes(line.output.when) && !after.includes(line.output.when),
  );
  const commands: Command[] = [
    ...(lost.length === 0 ? [] : removeLineCommands(sketch, new Set(lost.map(({ key }) => key)))),
    { type: 'set-options', id, options: optionsOf(node), wait },
  ];
  for (const { output, to, port } of lost.filter((line) => !isLate(line)))
    for (const when of successorsOf(output.when, before, after)) {
      const moved = connectCommands(
        sketch.after(commands),
        { from: id, output: { when } },
        to,
        port,
      );
      if (typeof moved !== 'string') commands.push(...moved);
    }
  if (becomesTime) commands.push({ type: 'set-output', node: id, before: LATE });
  else if (isSwitch) commands.push(...askLateCommands(sketch.after(commands).document, id));
  return commands;
}
