/** The warnings of a *For each*. Pure. */
import { isUnsafeMethod } from '../../base/blocks/code/send.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import { addCommands, removeCardCommands } from '../drawing/card-edits.ts';
import type { CardFinding, Finding, Fix } from '../drawing/finding.ts';
import { formCommands } from '../drawing/form-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';

type Warning = Omit<Finding, 'severity'>;

const isUnsafe = ({ form }: Card): boolean =>
  form?.block === 'request' && isUnsafeMethod(form.method);

/** Such a card depends on another service, so it may fail in any run. */
const callsOut = ({ kind, row }: Card): boolean =>
  ['request', 'function', 'dag'].includes(kind) || row.some(callsOut);

function firstIfWarningOf({ id, form: filter, row: [first] }: Card): Warning | undefined {
  if (filter?.block !== 'each' || first?.form?.block !== 'if') return undefined;
  const lists = [filter, first.form];
  const conditions = lists.flatMap((list) => list.conditions);
  const matches = new Set(
    lists.filter((list) => list.conditions.length > 1).map(({ match }) => match),
  );
  const isAlone = filter.conditions.length === 0;
  const match = isAlone ? first.form.match : 'all';
  const fix: Fix = {
    label: 'Move it into the filter',
    edit(sketch, functionOf) {
      const removal = removeCardCommands(sketch, [first.id], functionOf);
      const filtered = formCommands(
        sketch.after(removal),
        id,
        { ...filter, match, conditions },
        functionOf,
      );
      return typeof filtered === 'string' ? filtered : [...removal, ...filtered];
    },
  };
  return {
    kind: 'remembered-no',
    headline: [
      `An item that ${first.id} ends is remembered.`,
      'It never runs again, even if it changes. An item that the filter leaves out stays new.',
    ],
    fixes: isAlone || !matches.has('any') ? [fix] : [],
  };
}

/** The first card behind the line that calls out before a wait has committed the run. */
function uncommittedCallerOf(sketch: Sketch, to: string): Card | undefined {
  const reached = new Set([to]);
  for (const id of reached) {
    const card = sketch.card(id);
    if (card === undefined || card.kind === 'wait') continue;
    if (callsOut(card)) return card;
    for (const line of sketch.drawing.lines) if (line.from === id) reached.add(line.to);
  }
  return undefined;
}

const commitFixOf = (keys: readonly string[]): Fix => ({
  label: 'Commit after the box',
  edit(before, functionOf) {
    let sketch = before;
    return keys.flatMap((key) => {
      const end = sketch.drawing.lines.find((line) => line.key === key)?.to ?? '';
      const { x = 0, y = 0 } = sketch.document.places.get(end) ?? {};
      const wait = { wait: { timeoutMs: 0 } };
      const added = addCommands(sketch, wait, { kind: 'line', key }, { x, y: y - 1 }, functionOf);
      const commands = typeof added === 'string' ? [] : added.commands;
      sketch = sketch.after(commands);
      return commands;
    });
  },
});

function resendBehindOf(sketch: Sketch, { id, row }: Card): Warning | undefined {
  const sender = row.find(isUnsafe);
  const risky = sketch.drawing.lines
    .filter(({ from }) => from === id)
    .flatMap(({ key, to }) => {
      const follower = uncommittedCallerOf(sketch, to);
      return follower === undefined ? [] : { key, follower };
    });
  const [first] = risky;
  if (sender === undefined || first === undefined) return undefined;
  return {
    kind: 'resent-items',
    headline: [
      `${sender.id} may be sent again.`,
      `If ${first.follower.id} fails, the run forgets all its new items. A Wait of 0 s commits them first.`,
    ],
    fixes: [commitFixOf(risky.map(({ key }) => key))],
  };
}

export const boxWarnings = (sketch: Sketch): CardFinding[] =>
  sketch.drawing.cards.flatMap((box) => {
    if (box.form?.block !== 'each' || box.form.onlyNew === undefined) return [];
    return [firstIfWarningOf(box), resendBehindOf(sketch, box)].flatMap(
      (warning): CardFinding | [] =>
        warning === undefined ? [] : { ...warning, severity: 'warning', card: box.id },
    );
  });
