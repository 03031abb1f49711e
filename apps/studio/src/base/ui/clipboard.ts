/** Puts a text into the clipboard, also over plain HTTP, where a page has no `navigator.clipboard`. */
export async function writeClipboard(text: string): Promise<void> {
  if (isSecureContext) {
    await navigator.clipboard.writeText(text);
    return;
  }
  const fill = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
    // Keep the event from the canvas, which would copy its selected nodes instead.
    event.stopImmediatePropagation();
  };
  window.addEventListener('copy', fill, true);
  const isCopied = document.execCommand('copy');
  window.removeEventListener('copy', fill, true);
  if (!isCopied) throw new Error('The browser refused to copy.');
}
