/** The content of a `<pre>` that shows a JSON text, with Python's arrays and tables made readable. */
import { withReadableArrays } from '../text/array-text.ts';

interface ValueTextProps {
  readonly json: string;
  /** Ends a text that was cut. */
  readonly ending?: string | undefined;
  /** A longer text is cut, and says that a copy has the rest. */
  readonly lengthMax?: number;
}

export function ValueText({ json, ending = '', lengthMax = Infinity }: ValueTextProps) {
  const whole = withReadableArrays(json);
  const end = whole.length > lengthMax ? '\n… Copy it to get the rest.' : ending;
  const text = whole.slice(0, lengthMax) + (whole.endsWith(end) ? '' : end);
  // The rows of a table scroll, since wrapped ones would lose their columns.
  return json.includes('"$table":') ? <span style={{ whiteSpace: 'pre' }}>{text}</span> : text;
}
