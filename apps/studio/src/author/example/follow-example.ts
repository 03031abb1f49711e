/** Plays the example again after each edit, and loads the keys that it reads. */
import { queryKeys } from '@stormglass/client';
import { type CapsuleKind, KEY_PAGE_SIZE_MAX, parseJsonText } from '@stormglass/core';
import { findKey } from '../../base/backend/find-key.ts';
import { type Backend, nowOf } from '../../base/backend/backend.ts';
import { type RunState, runStoreOf } from '../../base/backend/run-store.ts';
import { blockSourcesOf } from '../../base/blocks/use-block-functions.ts';
import { onCallees } from '../../base/document/callee-store.ts';
import { applyGesture } from '../../base/document/command.ts';
import { documentStore } from '../../base/document/document-store.ts';
import { followingOf } from '../../base/document/following.ts';
import { FORM_FUNCTIONS } from '../../base/document/forms.ts';
import { functionStoreOf } from '../../base/document/function-store.ts';
import { formOf, mockId, type RunForm, runFormStore } from '../../base/document/run-form-store.ts';
import { toDagDetail } from '../../base/document/document.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { runOfNode } from '../../base/document/use-node-run.ts';
import { argumentFieldsOf, readArguments } from '../../base/run/form/invocation-form.ts';
import { beginWork } from '../../base/ui/busy.ts';
import { oncePerObject } from '../../base/ui/once-per-object.ts';
import { formCommands } from '../drawing/form-edits.ts';
import { Sketch } from '../drawing/sketch.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { triedKey, triedStoreOf } from '../fields/tried-store.ts';
import { exampleLabelOf } from './examples.ts';
import { nodesAddedSince } from './new-cards.ts';
import { choiceStore, previewStore } from './preview-store.ts';
import { type Example, playExample } from './play-example.ts';
import { type CardPreview, NO_PREVIEW, type Preview, UNKNOWN } from '../../base/blocks/preview.ts';
import type { FoundRow } from '../../base/blocks/code/scope.ts';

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
  run: RunState,
  added: ReadonlySet<string>,
): Example['known'] {
  return (card) => {
    const tried = triedStoreOf(backend).getState().get(triedKey(dag, card));
    // A wait's last answer says nothing about this example, and a try's requests were never answered.
    const isTelling =
      sketch.card(card)?.kind !== 'wait' &&
      !added.has(card) &&
      (tried === undefined || run.invocation !== tried.beside);
    const texts = [
      ['mock', form.mocks.get(mockId(card))],
      ['pasted', form.answers.get(mockId(card))],
      ['run', isTelling ? runOfNode(run, card)?.result : undefined],
      ['tried', tried?.result],
    ] as const;
    for (const [origin, text] of texts) {
      if (text === undefined) continue;
      const parsed = parseJsonText(text);
      if (parsed.ok) return { origin, result: parsed.value };
    }
    return undefined;
  };
}

const textOf = oncePerObject((card: CardPreview): string =>
  JSON.stringify(card, (_, value: unknown) =>
    value instanceof Map || value instanceof Set ? [...value] : value,
  ),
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
  const stored = new Map<string, { readonly value: unknown; readonly kind?: CapsuleKind }>();
  const found = new Map<string, readonly FoundRow[] | undefined>();
  const [fresh, freshPrefixes] = [new Set<string>(), new Set<string>()];
  const startedAtMs = nowOf(backend).setMilliseconds(0);
  let [round, isEnded] = [0, false];
  // An edit takes the run off the canvas, and its results still count.
  // `edits` counts the gestures that came before it.
  let last: { readonly name: string; readonly run: RunState; readonly edits: number } | undefined;
  let cancelLoading: (() => void) | undefined;

  async function loadKey(key: string): Promise<void> {
    fresh.add(key);
    const response = await findKey(backend, key);
    stored.set(
      key,
      response.ok ? (response.value.detail ?? { value: undefined }) : { value: UNKNOWN },
    );
  }

  async function loadPrefix(prefix: string): Promise<void> {
    freshPrefixes.add(prefix);
    const response = await queryKeys(backend, { prefix, limit: KEY_PAGE_SIZE_MAX });
    found.set(
      prefix,
      response.ok && response.value.cursor === undefined ? response.value.rows : undefined,
    );
  }

  async function play(): Promise<void> {
    const mine = (round += 1);
    // Several stores may change in one step.
    await Promise.resolve();
    if (mine !== round || isEnded) return;
    const { name, history } = documentStore.getState();
    const [form, sketch, wanted] = [
      formOf(name),
      trialSketch(getSketch(backend)),
      new Set<string>(),
    ];
    const read = (key: string): unknown => (
      wanted.add(key),
      stored.has(key) ? stored.get(key)?.value : UNKNOWN
    );
    const kindOf = (key: string) => (wanted.add(key), stored.get(key)?.kind);
    const prefixes = new Set<string>();
    const find = (prefix: string) => (prefixes.add(prefix), found.get(prefix));
    const dag = toDagDetail(sketch.document, name, 0);
    const fields = argumentFieldsOf(dag, sketch.callees ?? new Map());
    const { arguments: args } = readArguments(fields, form.texts);
    const given = (node: string, port: string): unknown => {
      const value = args[node]?.[port];
      const key = isRecord(value) && Object.keys(value).length === 1 ? value['$ref'] : undefined;
      return typeof key === 'string' ? read(key) : value;
    };
    const shown = runStoreOf(backend).state.getState();
    const isSameRun = (shown.invocation ?? last?.run.invocation) === last?.run.invocation;
    const before = last?.name === name && isSameRun ? last : undefined;
    const run = shown.invocation === undefined ? (before?.run ?? shown) : shown;
    last = { name, run, edits: Math.min(before?.edits ?? Infinity, history.done) };
    const added = nodesAddedSince(history, last.edits);
    const known = knownResults(backend, name, form, sketch, run, added);
    const preview = await playExample(sketch, {
      ...choiceStore.getState(),
      label: '',
      startedAtMs,
      read,
      kindOf,
      find,
      given,
      known,
    });
    if (mine !== round || isEnded) return;
    show({ ...preview, label: exampleLabelOf(dag, fields, form) });
    cancelLoading?.();
    const missing = [...wanted].slice(0, KEYS_MAX).filter((key) => !fresh.has(key));
    const unlisted = [...prefixes].filter((prefix) => !freshPrefixes.has(prefix));
    if (missing.length + unlisted.length === 0) return;
    const endWork = beginWork();
    const timer = setTimeout(() => {
      cancelLoading = undefined;
      void Promise.all([...missing.map(loadKey), ...unlisted.map(loadPrefix)])
        .then(play)
        .finally(endWork);
    }, REST_MS);
    cancelLoading = () => (clearTimeout(timer), endWork());
  }

  const again = () => void play();
  const ends = [
    ...[documentStore, runFormStore, choiceStore, triedStoreOf(backend)].map((store) =>
      store.subscribe(again),
    ),
    // Of a function, the example knows only the ports, and whether it is a block's.
    onCallees(backend, again),
    functionStoreOf(backend).subscribe((now, before) => {
      if (blockSourcesOf(now) !== blockSourcesOf(before)) again();
    }),
    runStoreOf(backend).state.subscribe(({ outcome }, before) => {
      if (outcome === before.outcome) return;
      // The run may have written them.
      fresh.clear();
      freshPrefixes.clear();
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
