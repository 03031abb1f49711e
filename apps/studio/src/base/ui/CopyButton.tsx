/**
 * Puts a text into the clipboard, and says that it did.
 */
import { Check, Copy } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button, IconButton } from './Button.tsx';
import { writeClipboard } from './clipboard.ts';

const SAID_MS = 2_000;

interface CopyButtonProps {
  readonly text: string | (() => string);
  readonly label: string;
  readonly isLabelShown?: boolean;
}

export function CopyButton({ text, label, isLabelShown = false }: CopyButtonProps) {
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    if (!isCopied) return undefined;
    const timer = setTimeout(() => setCopied(false), SAID_MS);
    return () => clearTimeout(timer);
  }, [isCopied]);
  const copy = async () => {
    await writeClipboard(typeof text === 'string' ? text : text());
    setCopied(true);
  };
  const onPress = () => void copy().catch(() => undefined);
  const icon = isCopied ? <Check size={14} aria-hidden /> : <Copy size={14} aria-hidden />;
  if (isLabelShown) {
    return (
      <Button size="small" onPress={onPress}>
        {icon}
        {isCopied ? 'Copied' : label}
      </Button>
    );
  }
  return (
    <IconButton label={isCopied ? 'Copied' : label} data-testid="copy" onPress={onPress}>
      {icon}
    </IconButton>
  );
}
