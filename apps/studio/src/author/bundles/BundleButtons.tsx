/** The buttons that import a bundle, and that download the space's. */
import { Download, Upload } from 'lucide-react';
import { FileTrigger } from 'react-aria-components';
import { useBackend } from '../../base/backend/backend.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Menu } from '../../base/ui/Menu.tsx';
import { offerBundle } from './bundle-store.ts';
import { downloadSpace } from './download-bundle.ts';
import styles from './Bundles.module.css';

const DOWNLOADS = [
  { id: 'code', title: 'Functions, DAGs and triggers' },
  { id: 'data', title: 'The same, with all keys' },
] as const;

interface BundleButtonsProps {
  /** Called after each download, with the reason if it failed. */
  readonly onDownloaded: (refusal: string | undefined) => void;
}

export function BundleButtons({ onDownloaded }: BundleButtonsProps) {
  const backend = useBackend();
  return (
    <div className={styles['buttons']}>
      {useMayChange() && (
        <FileTrigger
          acceptedFileTypes={['.json', 'application/json']}
          onSelect={(files) => files?.[0] && offerBundle([files[0]])}
        >
          <Button>
            <Upload size={14} aria-hidden /> Import
          </Button>
        </FileTrigger>
      )}
      <Menu
        label="Download all"
        items={DOWNLOADS}
        onChoose={(id) => void downloadSpace(backend, id === 'data').then(onDownloaded)}
      >
        <Button>
          <Download size={14} aria-hidden /> Download all
        </Button>
      </Menu>
    </div>
  );
}
