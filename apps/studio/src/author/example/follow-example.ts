/** Plays the example anew after each edit, and loads the keys that it reads. */
import { getKey } from '@stormglass/client';
import { parseJsonText } from '@stormglass/core';
import { type Backend, nowOf } from '../../base/backend/backend.ts';
import { runStoreOf } from '../../base/backend/run-store.ts';
import { applyGesture } from '../../base/document/command.ts';
import { documentStore } from '../../base/document/document-store.ts';
import { followingOf } from '../../base/document/following.ts';
import { FORM_FUNCTIONS } from '../../base/document/forms.ts';
import { functionStoreOf } from '../../base/document/function-store.ts';
import {
  fieldId,
  formOf,
  mockId,
  type RunForm,
  runFormStore,
} from '../../base/document/run-form-store.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { runOfNode } from '../../base/document/use-node-run.ts';
import { readTyped } from '../../base/run/form/invocation-form.ts';
import { beginWork } from '../../base/ui/busy.ts';
import { formCommands } from '../drawing/form-edits.ts';
import { Sketch } from '../drawing/sketch.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { triedKey, triedStoreOf } from '../fields/tried-store.ts';
import { savedNameOf } from '../inputs/saved-name.ts';
import { choiceStore, previewStore } from './example-store.ts';
import { type Example, playExample } from './play-example.ts';
import { type CardPreview, NO_PREVIEW, type Preview, UNKNOWN } from './preview.ts';

/** A key that is being typed is asked for only once it rests. */
const REST_MS = 150;
const KEYS_MAX = 50;

function trialSketch(sketch: Sketch): Sketch {
  const { trial } = choiceStore.getState();
  const nameOf = (block: keyof typeof FORM_FUNCTIONS | 'receive') =>
    block === 'receive' ? block : FORM_FUNCTIONS[block];
  const commands = trial && formCommands(sketch, trial.card, trial.form, nameOf);
  if (typeof commands !== 'object') return sketch;
  const drawn = applyGesture(sketch.document, { label: '', commands });
  return new Sketch(
    followingOf(sketch.document, drawn, commands).document,
    sketch.callees,
    sketch.program.functions,
  );
}

function knownResults(
  backend: Backend,
  dag: string,
  form: RunForm,
  sketch: Sketch,
): Example['known'] {
  const run = runStoreOf(backend).state.getState();
  return (card) => {
    const tried = triedStoreOf(backend).getState().get(triedKey(dag, card));
    // A wait's last answer says nothing about this example, and a try's requests were never answered.
    const isTelling =
      sketch.card(card)?.kind !== 'wait' &&
      (tried === undefined || run.invocation !== tried.beside);
    const texts = [
      ['mock', form.mocks.get(mockId(card))],
      ['pasted', form.answers.get(mockId(card))],
      ['run', isTelling ? runOfNode(run, card)?.result : undefined],
      ['tried', tried?.result],
    ] as const;
    for (const [origin, text] of texts) {
      const parsed = parseJsonText(text ?? '');
      if (parsed.ok) return { origin, result: parsed.value };
    }
    return undefined;
  };
}

/** The example's own name, or else its first field, as in `id 1042`. */
function labelOf(form: RunForm, start: CardPreview | undefined): string {
  const fields = isRecord(start?.result) ? Object.entries(start.result) : [];
  const first = fields.find(
    ([, value]) => typeof value === 'number' || (typeof value === 'string' && value.length <= 24),
  );
  return savedNameOf(form.saved, form.texts) ?? first?.join(' ') ?? '';
}

const textOf = (card: CardPreview | undefined): string | undefined =>
  JSON.stringify(card, (_, value: unknown) =>
    value instanceof Map || value instanceof Set ? [...value] : value,
  );

/** A card whose preview has not changed keeps its object, so that it is not drawn again. */
function show(next: Preview): void {
  const before = previewStore.getState();
  const cards = [...next.cards].map(([id, card]) => {
    const old = before.cards.get(id);
    return [id, old !== undefined && textOf(old) === textOf(card) ? old : card] as const;
  });
  previewStore.setState({ ...next, cards: new Map(cards) }, true);
}

/** Returns the function that ends it. */
export function followExample(backend: Backend): () => void {
  const [stored, fresh] = [new Map<string, unknown>(), new Set<string>()];
  const startedAtMs = nowOf(backend).setMilliseconds(0);
  let [round, isEnded] = [0, false];
  let cancelLoading: (() => void) | undefined;

  async function load(keys: readonly string[]): Promise<void> {
    await Promise.all(
      keys.map(async (key) => {
        fresh.add(key);
        const response = await getKey(backend, key);
        if (response.ok) stored.set(key, response.value.value);
        else stored.set(key, response.problem.type === 'key-not-found' ? undefined : UNKNOWN);
      }),
    );
    await play();
  }

  async function play(): Promise<void> {
    const mine = (round += 1);
    // Several stores may change in one step.
    await Promise.resolve();
    if (mine !== round || isEnded) return;
    const { name } = documentStore.getState();
    const [form, sketch, wanted] = [
      formOf(name),
      trialSketch(getSketch(backend)),
      new Set<string>(),
    ];
    const read = (key: string): unknown => (
      wanted.add(key),
      stored.has(key) ? stored.get(key) : UNKNOWN
    );
    const given = (node: string, port: string): unknown => {
      const typed = readTyped(form.texts.get(fieldId(node, port)) ?? '');
      return typed.kind === 'reference'
        ? read(typed.key)
        : 'value' in typed
          ? typed.value
          : undefined;
    };
    const known = knownResults(backend, name, form, sketch);
    const preview = await playExample(sketch, {
      ...choiceStore.getState(),
      label: '',
      startedAtMs,
      read,
      given,
      known,
    });
    if (mine !== round || isEnded) return;
    show({ ...preview, label: labelOf(form, preview.cards.values().next().value) });
    cancelLoading?.();
    const missing = [...wanted].slice(0, KEYS_MAX).filter((key) => !fresh.has(key));
    if (missing.length === 0) return;
    const endWork = beginWork();
    const timer = setTimeout(() => {
      cancelLoading = undefined;
      void load(missing).finally(endWork);
    }, REST_MS);
    cancelLoading = () => (clearTimeout(timer), endWork());
  }

  const again = () => void play();
  const ends = [
    ...[
      documentStore,
      runFormStore,
      choiceStore,
      functionStoreOf(backend),
      triedStoreOf(backend),
    ].map((store) => store.subscribe(again)),
    runStoreOf(backend).state.subscribe(({ outcome }, before) => {
      if (outcome === before.outcome) return;
      // The run may have written them.
      fresh.clear();
      again();
    }),
  ];
  again();
  return () => {
    isEnded = true;
    cancelLoading?.();
    for (const end of ends) end();
    previewStore.setState(NO_PREVIEW, true);
  };
}
