/** The warnings of a *For each*. Pure. */
import type { Card } from '../../base/blocks/drawing.ts';
import { removeCardCommands } from '../drawing/card-edits.ts';
import type { CardFinding, Finding, Fix } from '../drawing/finding.ts';
import { formCommands } from '../drawing/form-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';

type Warning = Omit<Finding, 'severity'>;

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

export const boxWarnings = (sketch: Sketch): CardFinding[] =>
  sketch.drawing.cards.flatMap((box): CardFinding | [] => {
    if (box.form?.block !== 'each' || box.form.onlyNew === undefined) return [];
    const warning = firstIfWarningOf(box);
    return warning === undefined ? [] : { ...warning, severity: 'warning', card: box.id };
  });
