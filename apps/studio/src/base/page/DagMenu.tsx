/** A DAG's name in the top bar, with its menu. Renaming and the settings open in the editor. */
import { ChevronDown, Pencil, Settings } from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { useLocation } from 'wouter';
import { dagAddress, editAddress } from '../address/addresses.ts';
import { changeQuery } from '../address/use-address-query.ts';
import { NativeMenu } from '../ui/NativeMenu.tsx';
import { MenuCommand } from '../ui/MenuCommand.tsx';
import styles from './TopBar.module.css';

interface DagMenuProps {
  readonly dag: string;
  /** The editor's further commands. */
  readonly children?: ReactNode;
}

export function DagMenu({ dag, children }: DagMenuProps) {
  const [path, navigate] = useLocation();
  const button = useRef<HTMLButtonElement>(null);
  const opener = (open: string) => () =>
    path === dagAddress(dag)
      ? changeQuery({ open })
      : navigate(editAddress(dag, undefined, { open }));
  return (
    <div className={styles['named']}>
      <h1
        className={`${styles['subject']} ellipsis`}
        title={dag}
        data-testid="dag-name"
        onClick={() => button.current?.click()}
      >
        {dag}
      </h1>
      <NativeMenu
        ref={button}
        label="This DAG"
        aria-label="Commands of this DAG"
        data-testid="dag-menu"
        buttonContent={<ChevronDown size={14} aria-hidden />}
      >
        <MenuCommand Icon={Pencil} title="Rename" onChoose={opener('rename')} />
        <MenuCommand Icon={Settings} title="Settings of the DAG" onChoose={opener('settings')} />
        {children}
      </NativeMenu>
    </div>
  );
}
