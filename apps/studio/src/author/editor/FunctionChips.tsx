/**
 * Chips for a saved function's packages, files, environment and settings.
 */
import type { FunctionDetail } from '@stormglass/contract';
import { Files, Package, Plus, Settings, Tag, Variable } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Button as AriaButton } from 'react-aria-components';
import type { FunctionCode } from '../../base/document/function-store.ts';
import { bytesText, ttlText } from '../../base/text/format-amount.ts';
import { TypeAhead } from '../../base/ui/TypeAhead.tsx';
import type { OpenChip } from './ChipDialog.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import styles from './FunctionChips.module.css';

const ChipDialog = lazyComponent(async () => (await import('./ChipDialog.tsx')).ChipDialog);

interface ChipProps {
  readonly label: string;
  readonly isOffer?: boolean;
  readonly onPress: () => void;
  readonly children: ReactNode;
}

const Chip = ({ label, isOffer = false, onPress, children }: ChipProps) => (
  <AriaButton
    className={styles['chip'] ?? ''}
    aria-label={label}
    data-offer={isOffer}
    onPress={onPress}
  >
    {children}
  </AriaButton>
);

const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;
const sizeText = (bytes: number): string => bytesText(bytes).replace(/(?<=\d\d)\.\d/u, '');

const RELATIVE_IMPORT = /\b(?:from|import|require)[\s(]*['"]\.\.?\//u;

interface FunctionChipsProps {
  readonly saved: FunctionDetail;
  /** The code on the screen, which may be a draft. */
  readonly code: FunctionCode;
}

export function FunctionChips({ saved, code }: FunctionChipsProps) {
  const [open, setOpen] = useState<OpenChip>();
  const { packages = {}, packageBytes = {}, env } = saved;
  const files = saved.files ?? saved.blobs;
  const filesText = counted(Object.keys({ ...saved.files, ...saved.blobs }).length, 'file');
  const limitMs = saved.objective?.p95Ms ?? saved.objective?.p99Ms;
  const settingsText = [
    ttlText(saved.timeoutMs),
    `${saved.memoryMb} MB`,
    ...(limitMs === undefined ? [] : [`objective ${limitMs} ms`]),
  ].join(' · ');
  const variables = Object.keys(env ?? {}).length;
  const envText = counted(variables, 'variable');
  return (
    <div className={styles['chips']} role="group" aria-label="Settings, packages and files">
      <Chip label={`Settings · ${settingsText}`} onPress={() => setOpen({ kind: 'settings' })}>
        <Settings size={14} aria-hidden />
        Settings <span className={styles['size']}>· {settingsText}</span>
      </Chip>
      {Object.entries(packages).map(([name, version]) => {
        // The server does not measure the packages of Python.
        const size = saved.language === 'python' ? '' : ` · ${sizeText(packageBytes[name] ?? 0)}`;
        return (
          <Chip
            key={name}
            label={`${name} ${version}${size}`}
            onPress={() => setOpen({ kind: 'package', name })}
          >
            <Package size={14} aria-hidden />
            <code>
              {name} {version}
            </code>
            {size !== '' && (
              <>
                {' '}
                <span className={styles['size']}>{size.trim()}</span>
              </>
            )}
          </Chip>
        );
      })}
      {files !== undefined && (
        <Chip label={filesText} onPress={() => setOpen({ kind: 'files' })}>
          <Files size={14} aria-hidden />
          {filesText}
        </Chip>
      )}
      {variables > 0 && (
        <Chip label={envText} onPress={() => setOpen({ kind: 'env' })}>
          <Variable size={14} aria-hidden />
          {envText}
        </Chip>
      )}
      {saved.needs !== undefined && (
        <Chip
          label={`needs ${saved.needs.join(', ')}`}
          onPress={() => setOpen({ kind: 'settings' })}
        >
          <Tag size={14} aria-hidden />
          needs <code>{saved.needs.join(', ')}</code>
        </Chip>
      )}
      <Chip label="Add a package" isOffer onPress={() => setOpen({ kind: 'new-package' })}>
        <Plus size={14} aria-hidden />
        Package
      </Chip>
      {files === undefined && RELATIVE_IMPORT.test(code.source) && (
        <Chip label="Add a file" isOffer onPress={() => setOpen({ kind: 'files' })}>
          <Plus size={14} aria-hidden />
          File
        </Chip>
      )}
      {variables === 0 && /process\.env|os\.(?:environ|getenv)/u.test(code.source) && (
        <Chip label="Add a variable" isOffer onPress={() => setOpen({ kind: 'env' })}>
          <Plus size={14} aria-hidden />
          Variable
        </Chip>
      )}
      {open !== undefined && (
        <Suspense fallback={<TypeAhead />}>
          <ChipDialog
            open={open}
            onOpen={setOpen}
            saved={saved}
            code={code}
            onClose={() => setOpen(undefined)}
          />
        </Suspense>
      )}
    </div>
  );
}
