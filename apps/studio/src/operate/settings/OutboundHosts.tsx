/** The hosts that functions may call. Only the owner changes them. */
import { getOutboundHostList, putOutboundHosts } from '@stormglass/client';
import type { OutboundHostList, Problem } from '@stormglass/contract';
import { X } from 'lucide-react';
import { useRef, useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useHasRole } from '../../base/backend/use-rights.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { hostsIn } from './hosts.ts';
import { Section } from './Section.tsx';
import { useChange } from './use-change.ts';
import page from '../../base/page/Page.module.css';
import styles from './Settings.module.css';

interface OutboundHostsProps {
  readonly own: OutboundHostList | undefined;
  readonly ofClass: OutboundHostList | undefined;
  readonly problem: Problem | undefined;
}

export function OutboundHosts({ own, ofClass, problem }: OutboundHostsProps) {
  const backend = useBackend();
  const change = useChange();
  const isOwner = useHasRole('owner');
  const form = useRef<HTMLFormElement>(null);
  const turn = useRef<Promise<unknown>>(undefined);
  const [text, setText] = useState('');
  const [refusal, setRefusal] = useState<string>();

  // The list is replaced whole, so each edit waits for the one before, and begins with the server's list.
  async function edit(edited: (list: OutboundHostList) => OutboundHostList) {
    const saved = Promise.resolve(turn.current).then(async () => {
      const now = await getOutboundHostList(backend);
      if (!now.ok) return now;
      const { hosts, harmless } = edited(now.value);
      return putOutboundHosts(backend, hosts, { harmless });
    });
    turn.current = saved;
    const refused = await change(saved);
    setRefusal(refused);
    return refused === undefined;
  }

  async function editHosts(edited: (hosts: readonly string[]) => string[]) {
    const isSaved = await edit(({ hosts }) => ({ hosts: edited(hosts) }));
    form.current?.querySelector('input')?.focus();
    return isSaved;
  }

  const flag = (host: string, isHarmless: boolean) =>
    edit(({ hosts, harmless = [] }) => ({
      hosts,
      harmless: hosts.filter((other) => (other === host ? isHarmless : harmless.includes(other))),
    }));
  const badge = (list: OutboundHostList | undefined, host: string) =>
    list?.harmless?.includes(host) === true && <span className={page['badge']}>harmless</span>;

  async function add() {
    if (await editHosts((hosts) => [...hosts, ...hostsIn(text)]))
      setText((now) => (now === text ? '' : now));
  }

  const rows = own && [
    ...own.hosts.map((host) => (
      <li key={host}>
        <code className={styles['name']}>{host}</code>
        {isOwner ? (
          <label className={styles['choice']}>
            <input
              type="checkbox"
              aria-label={`Harmless: ${host}`}
              checked={own.harmless?.includes(host) === true}
              onChange={({ target }) => void flag(host, target.checked)}
            />
            Harmless
          </label>
        ) : (
          badge(own, host)
        )}
        {isOwner && (
          <IconButton
            label={`Remove ${host}`}
            onPress={() => editHosts((hosts) => hosts.filter((other) => other !== host))}
          >
            <X size={14} aria-hidden />
          </IconButton>
        )}
      </li>
    )),
    ...(ofClass?.hosts ?? []).map((host) => (
      <li key={`class ${host}`}>
        <code className={styles['name']}>{host}</code>
        {badge(ofClass, host)}
        <span className={page['badge']}>from the class</span>
      </li>
    )),
  ];
  const adding = (
    <form
      ref={form}
      className={styles['add']}
      onSubmit={(event) => {
        event.preventDefault();
        void add();
      }}
    >
      <Field
        label="Host to add"
        isLabelHidden
        isMono
        placeholder="api.pay.example"
        hint="Without a port: 80 and 443. *.chat.example covers all below it. A local or private address needs its own entry, such as 127.0.0.1:8080."
        value={text}
        onChange={setText}
      />
      <Button type="submit">Add host</Button>
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
    </form>
  );
  return (
    <Section
      title="Outbound hosts"
      purpose={
        <>
          Functions can <code>fetch</code> from these hosts, and from no other. A host is harmless
          if a repeated request changes nothing that matters, as with a language model. Requests to
          it never put a run in To do.
        </>
      }
      problem={problem}
      rows={rows}
      empty="No hosts yet, so every fetch is refused."
      footer={
        isOwner ? adding : <p className={page['quiet']}>Only the owner can change this list.</p>
      }
    />
  );
}
