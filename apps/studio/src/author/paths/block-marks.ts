/** The marks of blocks whose effect a wait or a refusal undoes. Pure. */
import type { NodeId } from '@stormglass/core';
import { Precedence } from '../../base/document/field-edges.ts';
import { chipsOf, type FormValue, isFieldChip, originOf } from '../../base/document/form-values.ts';
import {
  type FormOf,
  isDrawnForm,
  slotsOf,
  type StoredForm,
  storedFormOf,
} from '../../base/document/forms.ts';
import { oncePerObject } from '../../base/ui/once-per-object.ts';
import { dropsPuts, failsAfterPuts, type Rollbacks } from '../triggers/rollbacks.ts';
import type { Mark } from './mark.ts';
import type { PathAnalysis } from './path-analysis.ts';
import { definitionOf } from '../../base/blocks/kinds/table.ts';

const formOf = (paths: PathAnalysis, node: NodeId) => storedFormOf(paths.node(node));

const waitsOf = oncePerObject(({ document }: PathAnalysis): readonly NodeId[] =>
  document.nodes.flatMap(({ id, wait }) => (wait === undefined ? [] : id)),
);

const respondersOf = oncePerObject(({ document }: PathAnalysis) =>
  document.nodes.filter((node) => storedFormOf(node)?.block === 'respond'),
);

/** The caller of an endpoint is answered at the first wait. */
export function lateResponseMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const form = formOf(paths, node);
  if (form?.block !== 'respond') return [];
  const { possible } = paths;
  return waitsOf(paths)
    .filter((wait) => paths.can(possible.runs(node), possible.runs(wait)))
    .slice(0, 1)
    .map((wait) => ({
      ...{ kind: 'late-response', node, subject: wait, fixes: [] },
      headline: ['Nobody gets this response', `in a run that waits at ${wait}`],
      title: `The caller gets 202 at ${wait}`,
      text:
        `An endpoint answers 202 as soon as its run waits, so the ${form.status} of ${node} ` +
        'is never sent then. Respond only on a path without a wait.',
    }));
}

const isCommitted = (form: StoredForm): boolean =>
  isDrawnForm(form) && definitionOf(form).effects(form).needsCommit === true;

export function droppedMarks(paths: PathAnalysis, node: NodeId, rollbacks: Rollbacks): Mark[] {
  const form = formOf(paths, node);
  if (form === undefined || !(form.block === 'row' ? form.row : [form]).some(isCommitted))
    return [];
  const { possible, formulas } = paths;
  const isAtOnce = formulas.not(formulas.any(waitsOf(paths).map((wait) => possible.runs(wait))));
  return respondersOf(paths).flatMap(({ id }): Mark | [] => {
    const response = formOf(paths, id);
    if (response?.block !== 'respond' || !dropsPuts(rollbacks, response.status)) return [];
    if (!paths.can(isAtOnce, possible.runs(node), possible.runs(id))) return [];
    return {
      ...{ kind: 'dropped', node, subject: id, fixes: [], status: response.status },
      headline: [`What ${node} does is dropped`, `if the run responds ${response.status}`],
      title: `A ${response.status} rolls the run back`,
      text: `With a status of ${String(response.status).charAt(0)}xx, the endpoint keeps none of the run’s puts and resumes. You can turn that off.`,
      ...(failsAfterPuts(rollbacks, response.status) && {
        headline: ['The run fails', `if it responds ${response.status} after ${node}`],
        title: `A ${response.status} fails the run`,
        text: 'The endpoint does not say whether a 4xx keeps the run’s puts and resumes. Keep them, or choose to roll back under More at the start.',
      }),
    };
  });
}

/** The *Get*s from which a value is made, also through other blocks. */
function getsBehind(paths: PathAnalysis, value: FormValue): (readonly [NodeId, FormOf<'get'>])[] {
  const sourcesIn = (formValue: FormValue) =>
    chipsOf(formValue)
      .filter(isFieldChip)
      .flatMap((chip) => originOf(chip).node ?? []);
  const found = new Set(sourcesIn(value));
  for (const id of found) {
    const form = formOf(paths, id);
    const slots = form === undefined || form.block === 'get' ? [] : slotsOf(form);
    for (const source of slots.flatMap((slot) => sourcesIn(slot.value))) found.add(source);
  }
  return [...found].flatMap((id) => {
    const form = formOf(paths, id);
    return form?.block === 'get' ? [[id, form] as const] : [];
  });
}

/** No level sees a change of the key during the wait, since the read belongs to an earlier commit. */
export function stalePutMarks(paths: PathAnalysis, node: NodeId): Mark[] {
  const form = formOf(paths, node);
  const waits = form?.block === 'put' ? waitsOf(paths) : [];
  if (form?.block !== 'put' || waits.length === 0) return [];
  const precedence = new Precedence(paths.document);
  return getsBehind(paths, form.value).flatMap(([get, { key }]): Mark | [] => {
    const wait = waits.find(
      (waitId) => precedence.before(node).has(waitId) && !precedence.before(get).has(waitId),
    );
    if (wait === undefined || JSON.stringify(key) !== JSON.stringify(form.key)) return [];
    return {
      ...{ kind: 'stale-put', node, subject: get, fixes: [] },
      headline: [`${node} loses updates`, `that other runs make while this one waits at ${wait}`],
      title: `${get} reads the key before the wait`,
      text: `${node} then writes over whatever has changed since, at every level. Get the key again after ${wait}, and make the value from that.`,
    };
  });
}
