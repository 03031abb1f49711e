/**
 * The buttons of every top bar, with their shortcuts: palette, shortcut list, theme, account.
 */
import { Keyboard, Search } from 'lucide-react';
import { lazy, use, useState } from 'react';
import { useStore } from 'zustand';
import { type Backend, BackendContext } from '../backend/backend.ts';
import { IconButton } from '../ui/Button.tsx';
import { ThemeSwitch } from '../bar/ThemeSwitch.tsx';
import { commands, offeredCommands, useCommandKeys } from '../ui/commands.ts';
import { TypeAhead } from '../ui/TypeAhead.tsx';
import type { ScreenEntries } from './palette/palette-entries.ts';
import { walkRegions } from './walk-regions.ts';
import { Suspense } from '../ui/Suspense.tsx';
import { lazyComponent } from '../ui/lazy-component.ts';
import menuStyles from '../ui/Menu.module.css';
import styles from './TopBar.module.css';

const Account = lazyComponent(async () => (await import('./Account.tsx')).Account);
const KeysDialog = lazyComponent(async () => (await import('./KeysDialog.tsx')).KeysDialog);

export async function loadCommandPalette() {
  const { CommandPalette: component } = await import('./palette/CommandPalette.tsx');
  return { default: component };
}

const CommandPalette = lazy(loadCommandPalette);

function AccountIfSignedIn({ backend }: { readonly backend: Backend }) {
  const hasCookie = useStore(backend.auth, ({ person }) => typeof person?.until === 'string');
  return hasCookie && <Account />;
}

/** The theme and the list of keys, as items of the menu of *Stormglass*. */
export function MenuTools() {
  return (
    <>
      <hr />
      <ThemeSwitch isInMenu />
      <button
        type="button"
        className={menuStyles['item']}
        onClick={() => offeredCommands().get('keys')?.()}
      >
        <Keyboard size={16} aria-hidden />
        Keyboard shortcuts
      </button>
    </>
  );
}

interface ToolsProps {
  readonly entries: ScreenEntries | undefined;
  /** The bar has a menu with the {@link MenuTools}. */
  readonly hasMenu: boolean;
}

export function Tools({ entries, hasMenu }: ToolsProps) {
  const backend = use(BackendContext);
  const [isShowingKeys, setShowingKeys] = useState(false);
  const [isFinding, setFinding] = useState(false);
  const onFind = () => setFinding(true);
  useCommandKeys({
    keys: () => setShowingKeys(true),
    palette: onFind,
    'next-region': () => walkRegions(1),
    'previous-region': () => walkRegions(-1),
  });
  return (
    <>
      <IconButton
        label={commands.palette.title}
        shortcut={commands.palette.keys[0]}
        data-testid="open-palette"
        onPress={onFind}
      >
        <Search size={16} aria-hidden />
      </IconButton>
      {!hasMenu && <ThemeSwitch />}
      <Suspense fallback={<span className={styles['toolComing']} />}>
        {backend !== undefined && <AccountIfSignedIn backend={backend} />}
      </Suspense>
      <Suspense fallback={<TypeAhead />}>
        {isFinding ? <CommandPalette entries={entries} onClose={() => setFinding(false)} /> : null}
        {isShowingKeys ? <KeysDialog isOpen onClose={() => setShowingKeys(false)} /> : null}
      </Suspense>
    </>
  );
}
