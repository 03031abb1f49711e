/** The length of a string in UTF-8. */
export function utf8BytesOf(text: string): number {
  let bytes = text.length;
  for (let at = text.search(/\P{ASCII}/u); at >= 0 && at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    const isSurrogate = unit >= 0xd8_00 && unit <= 0xdf_ff;
    if (unit >= 0x80) bytes += unit < 0x8_00 || isSurrogate ? 1 : 2;
  }
  return bytes;
}
