/** A button that copies a link, or shows it if the browser refuses. */
import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import { writeClipboard } from '../ui/clipboard.ts';
import { TouchButton } from '../ui/TouchButton.tsx';

export function CopyLink({ link }: { readonly link: string }) {
  const [status, setStatus] = useState<'ready' | 'copied' | 'refused'>('ready');
  if (status === 'refused') return <input aria-label="Link to copy" readOnly value={link} />;
  const copy = () =>
    writeClipboard(link).then(
      () => setStatus('copied'),
      () => setStatus('refused'),
    );
  return (
    <TouchButton onClick={() => void copy()}>
      {status === 'copied' ? (
        <Check size={14} role="img" aria-label="Copied" />
      ) : (
        <Copy size={14} aria-hidden />
      )}
      Copy the link
    </TouchButton>
  );
}
