/** Draws as the editor does, without a page: every edit is a gesture of an undo history. */
import type { DagBody } from '@stormglass/contract';
import { defineFunction } from '@stormglass/functions/page';
import { START } from '../../../base/blocks/drawing.ts';
import { START_FUNCTION } from '../../../base/document/block-functions.ts';
import { codeOfBlock } from '../../../base/document/block-versions.ts';
import { calleesOf } from '../../../base/document/callees.ts';
import { type DagDocument, EMPTY_DOCUMENT, fromDagBody } from '../../../base/document/document.ts';
import { type Form, FORM_FUNCTIONS, isBlock } from '../../../base/document/forms.ts';
import { currentDocument, perform, startHistory } from '../../../base/document/undo-history.ts';
import { copyOf, pasteOf } from '../../canvas/clipboard.ts';
import { type Example, playExample } from '../../example/play-example.ts';
import { sourceOfCode } from '../../library/block-sources.ts';
import {
  addCommands,
  type NewCard,
  receiverCommands,
  removeCardCommands,
  renameCommands,
  type Where,
} from '../../drawing/card-edits.ts';
import { faultsOf } from '../../drawing/faults.ts';
import { formCommands, type FunctionOfBlock } from '../../drawing/form-edits.ts';
import { connectCommands, type Edit, removeLineCommands } from '../../drawing/line-edits.ts';
import { Sketch } from '../../drawing/sketch.ts';

export const FUNCTIONS = Object.entries({
  ...Object.fromEntries(
    Object.keys(FORM_FUNCTIONS)
      .filter(isBlock)
      .map((block) => [FORM_FUNCTIONS[block], sourceOfCode(codeOfBlock(block))]),
  ),
  [START_FUNCTION]: sourceOfCode('checked-receive'),
  wrap: 'export default (x = 0, y = 0) => ({ x, y })',
  needs: 'export default (x) => x',
}).map(([name, source]) => ({ name, source }));

const CALLEES = calleesOf(
  new Map(
    FUNCTIONS.map(({ name, source }) => {
      const defined = defineFunction({ name, version: 1, language: 'javascript', source });
      const ports = defined.ok ? defined.value.parameters : [];
      const optional = ports.filter(({ required }) => !required);
      return [
        name,
        { parameters: ports.map((port) => port.name), optional: optional.map((one) => one.name) },
      ];
    }),
  ),
  undefined,
);

const functionOf: FunctionOfBlock = (block) =>
  block === 'receive' ? START_FUNCTION : FORM_FUNCTIONS[block];
const PLACE = { x: 0, y: 0 };

export class Drawer {
  history;
  sketch: Sketch;

  /** Without a body, it begins with the node `request`. */
  constructor(body?: DagBody) {
    this.history = startHistory(body === undefined ? EMPTY_DOCUMENT : fromDagBody(body));
    this.sketch = new Sketch(this.history.base, CALLEES, FUNCTIONS);
    if (body === undefined) this.edit(receiverCommands(this.sketch, PLACE, functionOf));
  }

  /** Answers with the reason for a refusal. */
  edit(commands: Edit): string | undefined {
    if (typeof commands === 'string') return commands;
    this.history = perform(this.history, { label: '', commands });
    this.sketch = new Sketch(currentDocument(this.history), CALLEES, FUNCTIONS);
    return undefined;
  }

  /** @param way a card, or a card and the label of its outcome, as in `big Yes` */
  wayOf(way: string) {
    const [from = START, ...label] = way.split(' ');
    return {
      from,
      output: this.sketch.card(from)?.outcomes.find((outcome) => outcome.label === label.join(' '))
        ?.output,
    };
  }

  /** Without an id, the card keeps its first name. */
  add(
    id: string | undefined,
    card: Form | NewCard,
    where: string | Where = START,
  ): string | undefined {
    const to =
      typeof where === 'string' ? ({ kind: 'after', ...this.wayOf(where) } as const) : where;
    const added = addCommands(
      this.sketch,
      'block' in card ? { form: card } : card,
      to,
      PLACE,
      functionOf,
    );
    if (typeof added === 'string') return added;
    this.edit(added.commands);
    return this.edit(renameCommands(this.sketch, added.id, id ?? added.id, { isNew: true }));
  }

  connect = (way: string, to: string, port?: string) =>
    this.edit(connectCommands(this.sketch, this.wayOf(way), to, port));
  change = (id: string, form: Form) => this.edit(formCommands(this.sketch, id, form, functionOf));
  remove = (...ids: string[]) => this.edit(removeCardCommands(this.sketch, ids, functionOf));
  copy = (...ids: string[]) => copyOf(this.sketch, ids);
  paste = (part: DagDocument) =>
    this.edit(pasteOf(this.sketch.document, part, CALLEES, this.history.documents).commands);

  /** @param line as in `a > b` */
  cut(line: string) {
    const lines = this.sketch.drawing.lines.filter(({ from, to }) => `${from} > ${to}` === line);
    return this.edit(removeLineCommands(this.sketch, new Set(lines.map(({ key }) => key))));
  }

  get faults(): string[] {
    return faultsOf(this.sketch).map(({ card, kind }) => `${card} ${kind}`);
  }

  get lines(): string[] {
    return this.sketch.drawing.lines
      .map(
        ({ from, output, to, port }) =>
          `${from}${output.when === undefined ? '' : `(${output.when})`} > ${to}${port === undefined ? '' : `.${port}`}`,
      )
      .toSorted();
  }

  play(request: object, rest?: Partial<Example>) {
    const given = (_node: string, port: string) => (port === 'request' ? request : undefined);
    const nothing = () => undefined;
    return playExample(this.sketch, {
      label: '',
      startedAtMs: 0,
      shown: new Map(),
      read: nothing,
      known: nothing,
      given,
      ...rest,
    });
  }
}
