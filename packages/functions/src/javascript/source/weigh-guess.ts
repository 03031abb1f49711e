/**
 * Weighs a guess that depends on a likeness. Names, and reads of members, fit a function with ports too, and
 * such functions were here first. Only what a port cannot bring decides against them.
 */
import type { Guess, Likeness, Shape } from './recognise-form.ts';
import { VALUE_USE } from './parameter-uses.ts';
import { needsPlatform } from './settle-form.ts';

/**
 * - `sign`: no function with ports can have this text.
 * - `both`: it needs more than an endpoint gives to ports, though an invocation could give that. A release has
 *   run it in the platform's form, so that stays.
 * - `none`: nothing but names speaks for the platform.
 * - `data`: it reads what the platform's objects lack.
 */
export type Evidence = 'sign' | 'both' | 'none' | 'data';

export interface Subject {
  readonly shape: Shape;
  /** Without the guess, it would be a Lambda handler. */
  readonly isHandler: boolean;
  /** The source and its files, with their types. */
  readonly texts: readonly string[];
}

const isIn = ({ texts }: Subject, pattern: RegExp): boolean =>
  texts.some((text) => pattern.test(text));

const IMPORTS = /^\s*import\b|\brequire\(/mu;

/** A member that a `Request` lacks, or one of the parsed body or the table of headers of the port `request`. */
const READS_FIELDS = new RegExp(
  String.raw`^(?:(?:query|params|path|text)\b(?!\()|body\.(?!(?:getReader|pipe\w+|tee|cancel|locked|values)\b)` +
    String.raw`|headers\.(?!(?:get\w*|has|set|append|delete|entries|keys|values|forEach)\b))`,
  'mu',
);
const TAKES_APART = new RegExp(
  String.raw`(?:\}\s*=|JSON\.(?:stringify|parse)\(|Response\.json\(|Object\.(?:keys|entries)\(|\$\{|\+)` +
    String.raw`\s*req(?:uest)?\.(?:body|headers)\s*(?:[,;)}?|\n]|$)`,
  'u',
);
const NOT_OF_CONTEXT = new RegExp(
  String.raw`^(?!(?:request|url|params|env|data|ip|geo|requestId|site|deploy|cookies|log|json|next|rewrite` +
    String.raw`|waitUntil|passThroughOnException|props|cloud|locals|account|server|functionPath)\b|[A-Z]).`,
  'mu',
);
/** No object that JSON makes can be iterated. */
const ITERATES = new RegExp(
  String.raw`(?:fromEntries\(|\[\s*\.\.\.|\bof\s)\s*req(?:uest)?\.headers\b(?!\.)` +
    String.raw`|\bfor await\b[^)]*\breq(?:uest)?\.body\b`,
  'u',
);
const OF_REQUEST = /^(?:url|signal|nextUrl|cookies|cf|geo|ip)\b/mu;
const PASSES_ON =
  /(?:Response\(|\bbody:)\s*req(?:uest)?\.body\s*[,)}]|(?:\bfetch\(|\bnew Request\([^;]*)\brequest\s*[,)]/u;
const OF_WEB_PLATFORM =
  /['"](?:next\/|@(?:netlify|vercel|cloudflare)\/)|\b(?:Netlify|Deno|Bun)\.env\b/u;
const PLATFORM_SETTINGS =
  /\bexport const (?:config\b[^;]*?\b(?:path|schedule|runtime)\s*:|(?:runtime|dynamic|revalidate)\s*=)/u;
const MAY_RESPOND = /Response\b|\bfetch\(/u;

function weighWeb(subject: Subject): Evidence {
  const { first, count, signature, ofFirst, ofSecond, text, isWrapped } = subject.shape;
  const walksHeaders = /^headers\.(?:entries|keys|values|forEach)\(\)$/mu.test(ofFirst);
  if (walksHeaders || ITERATES.test(text) || isIn(subject, OF_WEB_PLATFORM)) return 'sign';
  const takesRequest = first.startsWith('req');
  const ofContext = (takesRequest || first === '' ? ofSecond : ofFirst).replaceAll(VALUE_USE, '');
  const readsData =
    (takesRequest && (READS_FIELDS.test(ofFirst) || TAKES_APART.test(text))) ||
    NOT_OF_CONTEXT.test(ofContext);
  if (readsData || !(isIn(subject, MAY_RESPOND) || isIn(subject, IMPORTS))) return 'data';
  if (
    /:\s*(?:Next)?Request\b|:\s*(?:Event)?Context\b/u.test(signature) ||
    isIn(subject, PLATFORM_SETTINGS)
  )
    return 'sign';
  // An endpoint gives the whole request only to a port with this very name.
  const hasOtherPort = count > 1 || (count === 1 && !/(?<![\w$])request\b/u.test(signature));
  return hasOtherPort || OF_REQUEST.test(ofFirst) || PASSES_ON.test(text) || isWrapped === true
    ? 'both'
    : 'none';
}

const NOT_OF_BACKGROUND =
  /^(?!(?:eventId|eventType|resource|timestamp|params|auth\w*)\b|\(value)./mu;
const OF_GOOGLES_EVENTS = /^(?:metageneration|timeCreated|updateMask|eventDim)\b/mu;

function weighBackground({ shape, isHandler }: Subject): Evidence {
  const { titles, ofFirst, ofSecond, text } = shape;
  if (NOT_OF_BACKGROUND.test(ofSecond)) return 'data';
  // Lambda's context has none of those members.
  if (isHandler && /^\w/mu.test(ofSecond)) return 'sign';
  if (titles[0] === 'handler') return 'data';
  const isOfGoogle = OF_GOOGLES_EVENTS.test(ofFirst) || /\.data\b[^;]{0,20},\s*.base64/u.test(text);
  return isOfGoogle || ofSecond === '' ? 'both' : 'none';
}

/** With a `statusCode`, the result of a function with ports describes the same response. */
const weighPage = ({ shape: { text } }: Subject): Evidence =>
  /<[a-z!][^>]*>/iu.test(text) || (/\bheaders\b/u.test(text) && !/\bstatusCode\b/u.test(text))
    ? 'both'
    : 'none';

const WEIGHERS: Readonly<Record<Likeness, (subject: Subject) => Evidence>> = {
  web: weighWeb,
  background: weighBackground,
  // Only a package can be the app that takes both.
  'handed-on': (subject) => (isIn(subject, IMPORTS) ? 'both' : 'none'),
  'cloud-event': () => 'both',
  page: weighPage,
};

export function weighGuess({ likeness }: Guess, subject: Subject): Evidence {
  const { shape, isHandler } = subject;
  if (likeness === undefined || (!isHandler && (shape.lacksPorts || needsPlatform(shape))))
    return 'sign';
  return WEIGHERS[likeness](subject);
}
