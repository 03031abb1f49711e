/** The form of a block: its key and value, or its request, beside the fields and secrets for them. */
import type { DagNode } from '@stormglass/core';
import { type ClipboardEvent, useRef, useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { useCallees } from '../../../base/document/callee-store.ts';
import { useDocument } from '../../../base/document/document-store.ts';
import type { Chip } from '../../../base/document/templates.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { ActionDialog } from '../../../base/ui/ActionDialog.tsx';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { keepTexts } from '../../canvas/block-edits.ts';
import { refusalOfLine } from '../../canvas/connection-rule.ts';
import { interact, type Interaction, stopInteraction } from '../../canvas/interaction-store.ts';
import { AllowHost } from '../../library/AllowHost.tsx';
import { fieldPortFor, sourcesOfBlock, TOO_MANY_SOURCES } from '../../library/block-texts.ts';
import { type CurlRequest, readCurl } from '../../library/curl/read-curl.ts';
import { FIXED_KEY_EFFECT, fixedKeyIn } from '../../../base/document/fixed-key.ts';
import { isCurl } from '../../library/pasted-text.ts';
import {
  type BlockForm,
  bracedIn,
  errorOf,
  formOfBlock,
  formOfCurl,
  formOfTexts,
} from './block-form.ts';
import { ChipContext, type Insert, type Offered } from './chip-context.ts';
import { ChipList } from './ChipList.tsx';
import { PortTexts } from './PortTexts.tsx';
import { useSecrets } from './use-secrets.tsx';
import styles from './Blocks.module.css';

interface BlockDialogProps extends Omit<
  Extract<Interaction, { kind: 'editing-block' }>,
  'kind' | 'node'
> {
  readonly node: DagNode;
  readonly ports: readonly string[];
}

interface Typed {
  readonly form: BlockForm;
  /** About the last paste or drop. */
  readonly notes: readonly string[];
  /** The last command that was taken. */
  readonly pasted?: CurlRequest | undefined;
}

function withCurl(form: BlockForm, curl: string | undefined): Typed {
  if (curl === undefined) return { form, notes: [] };
  const read = readCurl(curl);
  return typeof read === 'string'
    ? { form, notes: [`The command was not taken. ${read}`] }
    : { form: formOfCurl(read), notes: [], pasted: read };
}

export function BlockDialog({ node, ports, port = ports[0], texts, curl }: BlockDialogProps) {
  const backend = useBackend();
  const [document, callees] = [useDocument(), useCallees()];
  const linesTo = (name: string) =>
    document.edges.filter(({ to, parameter }) => to === node.id && parameter === name);
  // A port that a line fills shows the line, and its fixed value stays as it is unless the user types.
  const [stored] = useState(
    () =>
      new Map(
        Array.from(formOfBlock(node, ports), ([name, one]) => [
          name,
          linesTo(name).length > 0 ? undefined : one,
        ]),
      ),
  );
  const [typed, setTyped] = useState(() =>
    withCurl(new Map([...stored, ...formOfTexts(texts?.templates ?? new Map())]), curl),
  );
  const { form, notes, pasted } = typed;
  const [sources, setSources] = useState(texts?.sources ?? sourcesOfBlock(document, node.id));
  const [dragged, setDragged] = useState<Offered>();
  const aimed = useRef<{ insert: Insert; port: string }>(undefined);
  const secrets = useSecrets(form);
  const [braced, fixedKey] = [bracedIn(form), fixedKeyIn(form.get('headers'), form.get('body'))];
  const before = document.nodes
    .filter(
      ({ id, wait }) =>
        wait === undefined &&
        refusalOfLine(document, callees, { from: id, to: node.id }) === undefined,
    )
    .map(({ id }) => id);

  function chipOf(offered: Offered): Chip | undefined {
    if (!('node' in offered)) return offered;
    const used = [...form.values()].flatMap((one) => one ?? []);
    const through = fieldPortFor(document, node.id, offered.node, { sources, used });
    if (through === undefined) setTyped({ ...typed, notes: [TOO_MANY_SOURCES] });
    else setSources(new Map(sources).set(through, offered.node));
    return through === undefined ? undefined : { port: through, path: offered.path };
  }
  function pick(offered: Offered) {
    const chip = chipOf(offered);
    if (chip === undefined) return;
    const headers = form.get('headers');
    const members = headers !== undefined && 'members' in headers ? headers.members : [];
    const isUnaimed = aimed.current === undefined || aimed.current.port === 'url';
    // The URL has the focus at first, but a secret mostly belongs into this header.
    if (
      'secret' in chip &&
      isUnaimed &&
      members.every(([name]) => name.toLowerCase() !== 'authorization')
    )
      setTyped({
        ...typed,
        form: new Map(form).set('headers', {
          members: [...members, ['Authorization', { text: ['Bearer ', chip] }]],
        }),
      });
    else aimed.current?.insert(chip);
  }
  function paste(event: ClipboardEvent) {
    const text = event.clipboardData.getData('text/plain');
    if (!form.has('url') || !isCurl(text)) return;
    event.preventDefault();
    setTyped({ pasted, ...withCurl(form, text) });
  }
  async function keep(): Promise<string | undefined> {
    const all = errorOf(form) ?? (await secrets.store());
    if (typeof all === 'string') return all;
    const isKept = (name: string) =>
      linesTo(name).length > 0
        ? all.get(name) === undefined
        : form.get(name) === stored.get(name) && !secrets.names;
    const templates = new Map([...all].filter(([name]) => !isKept(name)));
    return keepTexts(backend, node, { templates, sources, timeoutMs: pasted?.timeoutMs });
  }
  const ordered = ports.toSorted((a, b) => Number(b === 'method') - Number(a === 'method'));
  return (
    <ActionDialog title={node.id} action="Keep" isWide perform={keep} onClose={stopInteraction}>
      <div className={styles['columns']} onPasteCapture={paste}>
        <div className={styles['ports']}>
          {ordered.map((name) => (
            <ChipContext
              key={name}
              value={{
                chipOf,
                dragged,
                sourceOf: (through) => sources.get(through),
                aim: (insert) => {
                  aimed.current = { insert, port: name };
                },
              }}
            >
              <div className={styles['port']} data-port-form={name}>
                <code>{name}</code>
                <PortTexts
                  port={name}
                  template={form.get(name)}
                  from={namesText([...new Set(linesTo(name).map(({ from }) => from))]) || undefined}
                  isFirst={name === (port === 'method' ? 'url' : port)}
                  onChange={(template) =>
                    setTyped({ ...typed, form: new Map(form).set(name, template) })
                  }
                />
              </div>
            </ChipContext>
          ))}
          {notes.map((note) => (
            <Notice key={note} tone="warning">
              {note}
            </Notice>
          ))}
          {braced !== undefined && (
            <Notice tone="warning">
              <code>{braced}</code> is only text, and the same in every run. For a value of the run,
              put a field in its place.
            </Notice>
          )}
          {fixedKey !== undefined && (
            <Notice tone="warning">
              <code>{fixedKey}</code> {FIXED_KEY_EFFECT} Put <em>this run’s key</em> or a field in
              its place.
            </Notice>
          )}
          {secrets.fields}
          {secrets.host !== undefined && <AllowHost hosts={[secrets.host]} />}
          {pasted !== undefined && (
            <section className={styles['differences']} aria-label="What differs from your command">
              <h3>What differs from your command</h3>
              <ul>
                {pasted.notes.map((note) => (
                  <li key={note}>{note}</li>
                ))}
              </ul>
            </section>
          )}
          {port !== undefined && linesTo(port).length > 0 && (
            <p>
              <Button
                variant="link"
                size="small"
                onPress={() =>
                  interact({ kind: 'editing-port', node: node.id, parameter: port, isPlain: true })
                }
              >
                A default of {port}, or one call for each item…
              </Button>
            </p>
          )}
        </div>
        <ChipList nodes={before} secrets={secrets.names} onDrag={setDragged} onPick={pick} />
      </div>
    </ActionDialog>
  );
}
