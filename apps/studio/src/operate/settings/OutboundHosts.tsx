/** The hosts that functions may call. Only the owner changes them. */
import { getOutboundHosts, putOutboundHosts } from '@stormglass/client';
import type { Problem } from '@stormglass/contract';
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
  readonly own: readonly string[] | undefined;
  readonly ofClass: readonly string[];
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
  async function edit(edited: (hosts: readonly string[]) => readonly string[]) {
    const saved = Promise.resolve(turn.current).then(async () => {
      const now = await getOutboundHosts(backend);
      return now.ok ? putOutboundHosts(backend, edited(now.value)) : now;
    });
    turn.current = saved;
    const refused = await change(saved);
    setRefusal(refused);
    form.current?.querySelector('input')?.focus();
    return refused === undefined;
  }

  async function add() {
    if (await edit((hosts) => [...hosts, ...hostsIn(text)]))
      setText((now) => (now === text ? '' : now));
  }

  const rows = own && [
    ...own.map((host) => (
      <li key={host}>
        <code className={styles['name']}>{host}</code>
        {isOwner && (
          <IconButton
            label={`Remove ${host}`}
            onPress={() => void edit((hosts) => hosts.filter((one) => one !== host))}
          >
            <X size={14} aria-hidden />
          </IconButton>
        )}
      </li>
    )),
    ...ofClass.map((host) => (
      <li key={`class ${host}`}>
        <code className={styles['name']}>{host}</code>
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
          Functions can <code>fetch</code> from these hosts, and from no other.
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
