/** The examples of the open DAG. They are the run form's texts and saved inputs, and stay in the browser. */
import { type DagName, runNameOf, valueAtSteps } from '@stormglass/core';
import { useMemo } from 'react';
import { createStore } from 'zustand';
import {
  changeForm,
  formOf,
  type RunForm,
  type Texts,
} from '../../base/document/run-form-store.ts';
import {
  type ArgumentField,
  type FieldErrors,
  readArguments,
} from '../../base/run/form/invocation-form.ts';
import { isUntitled } from '../../base/document/new-dag.ts';
import { useInput } from '../../base/run/form/use-input.ts';
import { runLabelOf } from '../../base/text/run-label.ts';
import { areSame, savedNameOf, withoutEmpty } from './saved-name.ts';

/** Why the last run did not start, by field. */
export const inputErrorsStore = createStore<FieldErrors>(() => new Map());

/** A try that lacks its input must continue as a try, when Enter says that the input is there. */
export const lastWay: { current: 'run' | 'try' } = { current: 'run' };

const listeners = new Set<() => void>();

/** Calls `listener` when the user types into the example, or takes another. The answer unsubscribes. */
export function onExampleChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** An example with such a name is shown by its data. */
const NUMBERED = /^Example \d+$/u;

function freeName(saved: RunForm['saved']): string {
  let number = saved.size + 1;
  while (saved.has(`Example ${number}`)) number += 1;
  return `Example ${number}`;
}

/** All examples, the current one among them, even if it was never saved. */
function examplesOf({ saved, texts, chosen = '' }: RunForm) {
  const own = withoutEmpty(texts);
  const isChosen = saved.has(chosen) && areSame(saved.get(chosen) ?? own, own);
  const name = isChosen ? chosen : savedNameOf(saved, texts);
  const current = name ?? freeName(saved);
  return { current, isSaved: name !== undefined, all: new Map(saved).set(current, own) };
}

function change(dag: DagName, changed: Partial<RunForm>): void {
  changeForm(dag, changed);
  inputErrorsStore.setState(new Map(), true);
  for (const listener of listeners) listener();
}

export function editExample(dag: DagName, texts: Texts): void {
  const { current, isSaved, all } = examplesOf(formOf(dag));
  const kept = isSaved && { saved: all.set(current, withoutEmpty(texts)), chosen: current };
  change(dag, { texts, ...kept });
}

/** Changes all examples alike, as when their endpoint gets another method. */
export function changeExamples(dag: DagName, changed: (texts: Texts) => Texts): void {
  const { texts, saved } = formOf(dag);
  const all = [...saved].map(([name, one]) => [name, changed(one)] as const);
  change(dag, { texts: changed(texts), saved: new Map(all) });
}

/** @param texts by default a copy of the current example */
export function addExample(dag: DagName, texts: Texts = formOf(dag).texts): void {
  const { current, all } = examplesOf(formOf(dag));
  if (all.get(current)?.size === 0 && texts.size > 0) all.delete(current);
  const chosen = freeName(all);
  change(dag, { texts, chosen, saved: all.set(chosen, withoutEmpty(texts)) });
}

function chooseExample(dag: DagName, chosen: string): void {
  const { current, isSaved, all } = examplesOf(formOf(dag));
  if (!isSaved && all.get(current)?.size === 0) all.delete(current);
  change(dag, { texts: all.get(chosen) ?? new Map(), chosen, saved: all });
}

export function removeExample(dag: DagName): void {
  const { current, all } = examplesOf(formOf(dag));
  all.delete(current);
  const [chosen, texts = new Map<string, string>()] = [...all].at(-1) ?? [];
  change(dag, { texts, chosen, saved: all });
}

/** Without a name, the example is shown by its data again. */
export function nameExample(dag: DagName, typed: string | undefined): void {
  const { current, all } = examplesOf(formOf(dag));
  const chosen = typed ?? freeName(all);
  const saved = new Map([...all].map(([name, texts]) => [name === current ? chosen : name, texts]));
  changeForm(dag, { chosen, saved });
}

interface Named {
  readonly name: DagName;
  readonly runName?: string | null | undefined;
}

/** As a run with this input would be called: `order 1042`, or `id 1042`. */
function labelByData(
  dag: Named,
  fields: readonly ArgumentField[],
  texts: Texts,
): string | undefined {
  const { arguments: given } = readArguments(fields, texts);
  // `untitled 1042` would say less than `id 1042`.
  const path = isUntitled(dag.name) ? undefined : dag.runName;
  const named = path ? valueAtSteps(given, path.split('.')) : undefined;
  const run = { invocation: '', dag: dag.name, arguments: given, name: runNameOf(named) };
  const { text, isId } = runLabelOf(run);
  return isId ? undefined : text;
}

/** The current example's name, or else what its data call it. Empty if it has neither. */
export function exampleLabelOf(
  dag: Named,
  fields: readonly ArgumentField[],
  form: RunForm,
): string {
  const { current } = examplesOf(form);
  return NUMBERED.test(current) ? (labelByData(dag, fields, form.texts) ?? '') : current;
}

export interface Example {
  readonly name: string;
  /** No two are the same. */
  readonly label: string;
  /** The user has given it its name. */
  readonly isNamed: boolean;
}

export function useExamples() {
  const { dag, fields, form } = useInput();
  return useMemo(() => {
    const { current, all } = examplesOf(form);
    const labels = [...all].map(([name, texts]) =>
      NUMBERED.test(name) ? (labelByData(dag, fields, texts) ?? name) : name,
    );
    const examples = [...all.keys()].map((name, at): Example => {
      const label = labels[at] ?? name;
      const before = labels.slice(0, at).filter((earlier) => earlier === label).length;
      const isNamed = !NUMBERED.test(name);
      return { name, isNamed, label: before === 0 ? label : `${label} (${before + 1})` };
    });
    return {
      examples,
      current,
      label: examples.find(({ name }) => name === current)?.label ?? current,
      choose: (name: string) => chooseExample(dag.name, name),
      add: () => addExample(dag.name),
    };
  }, [dag, fields, form]);
}
