/** Splits a pasted command into its words, as bash, cmd or PowerShell would. Pure. */

/** In a word, this stands before and after the name of a variable. Unicode reserves it for such use. */
export const VARIABLE = '\uFDD0';
/** In a word, this stands for a text that only the shell can compute. */
export const COMPUTED = '\uFDD1';

/** Its message says why a command cannot be taken. */
export class Refusal extends Error {}

/** Hears of a difference between the command and what is read from it. */
export type Note = (text: string, isUsual?: 'usual') => void;

const UNCLOSED = 'A quote of the command is not closed.';

const variable = (name: string): string => VARIABLE + name + VARIABLE;

/** One step through a command: a piece of a word, the space between two, or the end. */
type Step = { readonly piece: string } | 'space' | 'end';

/** The first rule whose pattern matches at a place takes that text. */
type Rules = readonly (readonly [RegExp, (match: RegExpExecArray, isInWord: boolean) => Step])[];

function split(command: string, rules: Rules): string[] {
  const words: string[] = [];
  let word: string | undefined;
  for (let at = 0; at < command.length;) {
    let step: Step | undefined;
    for (const [pattern, read] of rules) {
      pattern.lastIndex = at;
      const match = pattern.exec(command);
      if (match === null) continue;
      step = read(match, word !== undefined);
      at = pattern.lastIndex;
      break;
    }
    if (step === undefined) throw new Refusal(UNCLOSED);
    if (step === 'end') break;
    if (step !== 'space') word = (word ?? '') + step.piece;
    else if (word !== undefined) {
      words.push(word);
      word = undefined;
    }
  }
  return word === undefined ? words : [...words, word];
}

const refuse = (reason: string) => (): never => {
  throw new Refusal(reason);
};

const SPACE = () => 'space' as const;
const AS_IT_IS = ([piece]: RegExpExecArray) => ({ piece });

function endOfCommand({ input, index }: RegExpExecArray, note: Note): 'end' {
  if (/\bcurl\b/u.test(input.slice(index))) note('Only the first command is used.');
  return 'end';
}

/** The rules for newlines and for what follows a command, which bash and PowerShell share. */
const endings = (note: Note): Rules => [
  [
    /\s*\n\s*(?=-)/uy,
    () => {
      note('A line does not end in a continuation character. The next line is included anyway.');
      return 'space';
    },
  ],
  [/\s*\n|[|;>]|&&|&(?!\S)/uy, (match) => endOfCommand(match, note)],
  [/\s+(?:\d>|#)/uy, (match) => endOfCommand(match, note)],
  [/\s+/uy, SPACE],
  [
    /</uy,
    refuse('It has a < outside quotes. Put a value in place of a file or of a <placeholder>.'),
  ],
  [/[‘’“”]/uy, refuse('It has typographic quotes. Put straight ones in their place.')],
  [
    /&/uy,
    () => {
      note(
        'A shell would end the command at the & outside quotes. The whole command is used here.',
      );
      return { piece: '&' };
    },
  ],
];

const ESCAPES = new Map(
  Object.entries({
    a: '\u0007',
    b: '\b',
    e: '\u001B',
    E: '\u001B',
    f: '\f',
    n: '\n',
    r: '\r',
    t: '\t',
    v: '\v',
  }),
);

/** Bash makes a byte of each. Firefox and Safari mean a character of Latin-1 by one that is not UTF-8. */
function textOfBytes(escapes: string, note: Note): string {
  const codes = escapes.split('\\').slice(1);
  const bytes = Uint8Array.from(codes, (code) =>
    code.startsWith('x') ? Number.parseInt(code.slice(1), 16) : Number.parseInt(code, 8),
  );
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    const text = String.fromCharCode(...bytes);
    note(
      `${escapes} is read as ${text}, as the browser intended. bash would turn it into bytes ` +
        'that are not UTF-8.',
    );
    return text;
  }
}

const ESCAPE =
  /((?:\\x[\da-fA-F]{1,2}|\\[0-7]{1,3})+)|\\(?:u([\da-fA-F]{1,4})|U(0{0,3}[\da-fA-F]{1,5})|(.))/gsu;

/** The text of `$'…'`. */
function unescaped(quoted: string, note: Note): string {
  const text = quoted.replaceAll(
    ESCAPE,
    (escape, bytes?: string, short?: string, long?: string, sign?: string) => {
      if (bytes !== undefined) return textOfBytes(bytes, note);
      if (sign === undefined) return String.fromCodePoint(Number.parseInt(short ?? long ?? '', 16));
      const known = ESCAPES.get(sign) ?? (String.raw`\'"?`.includes(sign) ? sign : undefined);
      if (known === undefined) throw new Refusal(`The escape ${escape} is not known.`);
      return known;
    },
  );
  if (text.includes('\0'))
    throw new Refusal('It has a zero byte, at which bash would cut its text.');
  return text;
}

const EXPANSION = /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*)|\([^)]*\)+|\{[^}]*\}|[\d@*#?$!])|`[^`]*`/u
  .source;

const expanded = (name: string | undefined): string =>
  name === undefined ? COMPUTED : variable(name);

const inBashQuotes = (text: string): string =>
  text.replaceAll(
    new RegExp(String.raw`\\\r?\n|\\(["\\$\x60])|${EXPANSION}`, 'gu'),
    (found, sign?: string, braced?: string, bare?: string) =>
      found.startsWith('\\') ? (sign ?? '') : expanded(braced ?? bare),
  );

const bash = (note: Note): Rules => [
  // A field of one line has turned the line end into a space.
  [/\s+\\(?:[ \t]*\r?\n|\s|$)\s*/uy, SPACE],
  [/\\\r?\n/uy, (_, isInWord) => (isInWord ? { piece: '' } : 'space')],
  ...endings(note),
  [/'([^']*)'/uy, ([, piece = '']) => ({ piece })],
  [/\$'((?:[^'\\]|\\.)*)'/suy, ([, text = '']) => ({ piece: unescaped(text, note) })],
  [/\$?"((?:[^"\\]|\\.)*)"/suy, ([, text = '']) => ({ piece: inBashQuotes(text) })],
  [/\\(.)/suy, ([, piece = '']) => ({ piece })],
  [new RegExp(EXPANSION, 'uy'), ([, braced, bare]) => ({ piece: expanded(braced ?? bare) })],
  [
    /\{[^\s{}]*,[^\s{}]*\}/uy,
    refuse('The shell would expand {…,…} into several words. Put it in single quotes.'),
  ],
  [/[^'"`]/suy, AS_IT_IS],
];

const POWER_VARIABLE = /\$(?:\{(?:env:)?(\w+)\}|(?:env:)?([A-Za-z_]\w*)|\([^)]*\)+)/iu.source;

const inPowerQuotes = (text: string): string =>
  text.replaceAll(
    new RegExp(`""|\`(.)|${POWER_VARIABLE}`, 'gisu'),
    (found, sign?: string, braced?: string, bare?: string) => {
      if (sign !== undefined) return ESCAPES.get(sign) ?? sign;
      return found === '""' ? '"' : expanded(braced ?? bare);
    },
  );

/** Windows PowerShell loses a quote on its way to a program, so manuals put a backslash before each. */
const withoutBackslashes = (piece: string): Step => ({
  piece: /(?<!\\)"/u.test(piece) ? piece : piece.replaceAll(String.raw`\"`, '"'),
});

const powerShell = (note: Note): Rules => [
  [/\s*`(?:\s+|$)/uy, SPACE],
  ...endings(note),
  [/'((?:[^']|'')*)'/uy, ([, text = '']) => withoutBackslashes(text.replaceAll("''", "'"))],
  [/"((?:[^"`]|""|`.)*)"/suy, ([, text = '']) => withoutBackslashes(inPowerQuotes(text))],
  [/`(.)/suy, ([, piece = '']) => ({ piece })],
  [new RegExp(POWER_VARIABLE, 'iuy'), ([, braced, bare]) => ({ piece: expanded(braced ?? bare) })],
  [/[^'"]/suy, AS_IT_IS],
];

/** `%C3%A9` is no variable. */
const CMD_VARIABLE = /%(?![\dA-F]{2}\w*%[\dA-F]{2})([A-Z_]\w*)%/giu;

/** The line that cmd hands to the program, which then splits it by rules of its own. */
function lineOfCmd(command: string, note: Note): string {
  const text = command.replaceAll('\r\n', '\n').replaceAll(CMD_VARIABLE, variable('$1'));
  const pieces = text.matchAll(/"[^"\n]*"?|(?<= )\^ +\n?|\^\n?(.)|\^$|([\n|&>])|./gsu);
  let line = '';
  for (const match of pieces) {
    const [piece, escaped, end] = match;
    if (end !== undefined && endOfCommand(match, note)) break;
    line += escaped ?? (piece.startsWith('^') ? ' ' : piece);
  }
  return line;
}

/** As the C runtime of Windows splits a line. */
function wordsOfLine(line: string): string[] {
  let isQuoted = false;
  const quote = (): Step => {
    isQuoted = !isQuoted;
    return { piece: '' };
  };
  const words = split(line, [
    [/(?:\\\\)+(?=\\?")/uy, ([pairs]) => ({ piece: pairs.slice(pairs.length / 2) })],
    [/\\"/uy, () => ({ piece: '"' })],
    [/""/uy, () => ({ piece: isQuoted ? '"' : '' })],
    [/"/uy, quote],
    [/\s/uy, (match) => (isQuoted ? AS_IT_IS(match) : 'space')],
    [/\\+|./suy, AS_IT_IS],
  ]);
  if (isQuoted) throw new Refusal(UNCLOSED);
  return words;
}

/** Outside the quotes and escapes of bash, each of the named marks is the form of another shell. */
const MARKS = new RegExp(
  [
    /(?<cmd>\s\^["\s]|"[[{]+"")/u,
    /(?<power>\s`\s|(?:"[^"\\]*)?\$env:|^curl\.exe(?=.*\s'))/u,
    /\\.|'[^']*'|\$'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gisu',
);

/** The words of the first command. Throws a {@link Refusal}. */
export function wordsOf(command: string, note: Note): string[] {
  const { cmd, power } =
    command.matchAll(MARKS).find(({ groups }) => groups?.['cmd'] ?? groups?.['power'])?.groups ??
    {};
  if (cmd !== undefined) return wordsOfLine(lineOfCmd(command, note));
  return split(command, (power === undefined ? bash : powerShell)(note));
}
