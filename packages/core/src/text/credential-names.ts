/**
 * The one list of names that hold a credential.
 */

const KINDS_OF_KEY =
  'api|access|secret|private|signing|license|subscription|auth|session|encryption|master';
const KINDS_OF_CODE = 'pin|verification|recovery|backup|security|access|auth';
const ENDINGS = 'secret|token|authorization|cookie|credential|jwt|sessionid|mnemonic';
const WHOLE_NAMES = 'pass|auth|sid|bearer';
const LAST_WORDS = 'pin|t?otp|cvv|cvc|pw';
const SUFFIX = '(?:confirm(?:ation)?|hash|value)?$';

/** These two are tested on a name's letters, and the others on its words. */
const PASSWORD = /pass(?:word(?!less)|wd|phrase|code)|pwd|^pass$|^pw$/u;
const NAME = new RegExp(
  `(?:(?:${ENDINGS}|(?:${KINDS_OF_KEY})key|(?:${KINDS_OF_CODE})code)s?|^(?:${WHOLE_NAMES}))${SUFFIX}`,
  'u',
);
const LAST_WORD = new RegExp(`(?:^| )(?:${LAST_WORDS}) ?${SUFFIX}`, 'u');
/** These say where a list continues, or which request this is. */
const ORDINARY_NAME = /(?:^| )(?:nextpage|page|next|continuation|sync|cursor) ?token$|idempoten/u;
const ABOUT_PASSWORD = / (?:at|length|count|policy|strength|error)$/u;
/** Fields such as `key` and `author` are common data, so the list is longer for headers and for URLs. */
const NAME_BY_PLACE = {
  field: /^x-.*(?:key|auth|session)$/iu,
  header: /auth|token|secret|key|passw|cookie|credential|session/iu,
  url: /^(?:key|sig|session|(?:x-\w+-)?signature)$/iu,
};

export type NamePlace = keyof typeof NAME_BY_PLACE;

const wordsOf = (name: string): string =>
  name
    .replaceAll(/(?<=[a-z])(?=[A-Z])|%5[bdBD]/gu, ' ')
    .toLowerCase()
    .replaceAll(/[^a-z]+/gu, ' ')
    .trim();

export function isCredentialName(name: string, place: NamePlace = 'field'): boolean {
  const words = wordsOf(name);
  if (ORDINARY_NAME.test(words) || ABOUT_PASSWORD.test(words)) return false;
  const letters = words.replaceAll(' ', '');
  return (
    PASSWORD.test(letters) ||
    NAME.test(letters) ||
    LAST_WORD.test(words) ||
    NAME_BY_PLACE[place].test(name)
  );
}

/** Whether a person has chosen the value under this name, so that it may be an ordinary word. */
export const isPasswordName = (name: string): boolean =>
  PASSWORD.test(wordsOf(name).replaceAll(' ', ''));

const STEMS = [
  'pass|pwd|secret|token|auth|cookie|credential|jwt|mnemonic|otp|cv[vc]|bearer|signature',
  // The events of reads have `"source":"pin"`. A match would have the whole of each such event searched.
  '(?:pin(?!(?<="source":"pin)"[,}])|pw|sid)(?:(?![a-z])|conf|hash|value)',
  `(?:key|code)(?<=(?:${KINDS_OF_KEY}|${KINDS_OF_CODE})[-_ .]?(?:key|code))|session[-_ .]?id`,
  String.raw`x-[\w-]{0,40}(?:key|session)|[?&](?:key|sig|session)`,
].join('|');
const NAME_WITH_END = new RegExp(String.raw`(?:${STEMS})[^"'=:>\n]{0,64}["'=:>]`, 'iu');
const END_OF_NAME = /["'=:>]/gu;
/** More than the length of any match of {@link NAME_WITH_END}. */
const NAME_REACH = 128;
const WINDOW_LENGTH = 4_096;

/** Searches only near the characters that can end a name, and so skips a long value such as a file. */
function hasStem(text: string): boolean {
  for (END_OF_NAME.lastIndex = 0; END_OF_NAME.test(text); END_OF_NAME.lastIndex += WINDOW_LENGTH) {
    const end = END_OF_NAME.lastIndex;
    if (NAME_WITH_END.test(text.slice(Math.max(0, end - NAME_REACH), end + WINDOW_LENGTH)))
      return true;
  }
  return false;
}

const OTHER_HINTS = [
  /headers\\{0,63}"\s?:[^}]{0,8192}?(?:key|session)/iu,
  /:\/\/[^\s/@"]{1,200}@/u,
  /bearer /iu,
];

/** A quick test, which is true for every text that has a credential, and for few others. */
export const hasCredentialName = (text: string): boolean =>
  hasStem(text) || OTHER_HINTS.some((hint) => hint.test(text));
