/** The code of the blocks. A stored function keeps the text that it was made with. */
import type { CodeBlockId } from '../../base/picture/block-look.ts';

const TEMPLATE_PORTS = `templates = {},
  fields = undefined, fields2 = undefined, fields3 = undefined, fields4 = undefined,
  cloud,`;

const FILL = 'const fill = filler(templates, { fields, fields2, fields3, fields4 }, cloud)';

const FILLER = `
// A port with the value {"$template": true} is made from its entry in templates.
// With encode, each field becomes a text. Without it, a field alone keeps its type.
function filler(templates, sources, cloud) {
  const nameOf = (chip) => chip.secret ?? (chip.path.join('.') || 'result')
  const memberOf = (holder, name) => (Object.hasOwn(Object(holder), name) ? holder[name] : undefined)
  const valueOf = (chip) => {
    if (chip.secret) return cloud.secret(chip.secret)
    const value = chip.path.reduce(memberOf, sources[chip.port])
    if (value === undefined) throw new Error(\`The field \${nameOf(chip)} is missing.\`)
    return value
  }
  const textOf = (chip) => {
    const value = valueOf(chip)
    if (typeof value !== 'object') return String(value)
    throw new TypeError(\`The field \${nameOf(chip)} is no text or number, and cannot stand in a text.\`)
  }
  const make = ({ text, members, value }, encode) => {
    if (members) return Object.fromEntries(members.map(([name, one]) => [name, make(one, encode)]))
    if (!text) return value
    if (!encode && text.length === 1 && typeof text[0] !== 'string') return valueOf(text[0])
    return text.reduce((before, part) => {
      if (typeof part === 'string') return before + part
      return before + (encode ? encode(textOf(part), nameOf(part), before) : textOf(part))
    }, '')
  }
  return (port, given, encode) =>
    templates[port] && given?.$template === true ? make(templates[port], encode) : given
}
`;

const IN_KEY = `
// All runs without the field's text would share one key.
function inKey(text, name) {
  if (text === '') throw new Error(\`The field \${name} is empty.\`)
  return text
}
`;

const REQUEST = `// A repeated call has the same key, so that a service can act only once.
export default async (
  url, method, headers = {}, body = undefined,
  ${TEMPLATE_PORTS}
) => {
  ${FILL}
  const sent = new Headers(fill('headers', headers, inHeader))
  if (!sent.has('idempotency-key')) sent.set('idempotency-key', cloud.invocation.key)
  if (body !== undefined && !sent.has('content-type')) sent.set('content-type', 'application/json')
  const type = sent.get('content-type')?.toLowerCase() ?? ''
  const encode = templates.body?.text && encoderOf(type)
  const request = { method, headers: sent, body: bodyText(fill('body', body, encode), type) }
  const response = await fetch(fill('url', url, inUrl), request)
  const text = await response.text()
  if (!response.ok) {
    const error = new Error(\`The service answered \${response.status}.\`, {
      cause: new Error(text.slice(0, 500)),
    })
    throw Object.assign(error, { code: response.status })
  }
  const isJson = response.headers.get('content-type')?.includes('json')
  return isJson && text !== '' ? JSON.parse(text) : text
}

function inUrl(text, name, before) {
  if (!/^https?:\\/\\/[^/?#]+[/?#]/i.test(before))
    throw new Error(\`The field \${name} cannot be a part of the host.\`)
  // These would lead to another path, however they are encoded.
  if (!before.includes('?') && /^\\.{0,2}$/.test(text))
    throw new Error(\`The field \${name} is "\${text}", which cannot stand in a path.\`)
  return encodeURIComponent(text)
}

function inHeader(text, name) {
  if (/[^\\t -~\\xa0-\\xff]/.test(text))
    throw new Error(\`The field \${name} has a line end or another sign that a header cannot carry.\`)
  return text
}

function encoderOf(type) {
  if (type.includes('urlencoded')) return encodeURIComponent
  if (/xml|html/.test(type)) return (text) => text.replace(/["&'<>]/g, (sign) => \`&#\${sign.charCodeAt(0)};\`)
}

function bodyText(value, type) {
  if (value === undefined || type.includes('json')) return JSON.stringify(value)
  if (Object(value) !== value) return String(value)
  if (!type.includes('urlencoded')) throw new TypeError(\`An object cannot be sent as \${type}.\`)
  const pairsOf = ([name, one]) =>
    Object(one) === one
      ? Object.entries(one).flatMap(([inner, member]) => pairsOf([\`\${name}[\${inner}]\`, member]))
      : [[name, String(one ?? '')]]
  return new URLSearchParams(Object.entries(value).flatMap(pairsOf)).toString()
}
${FILLER}`;

export const SOURCES: Readonly<Record<CodeBlockId, string>> = {
  get: `// A new key reads as undefined.
export default (key, cloud) => cloud.get(key)
`,
  put: `// The store gets it when the run commits.
export default async (key, value, cloud) => {
  await cloud.put(key, value)
  return value
}
`,
  add: `// A missing number counts as 0.
export default (number, amount) => {
  const sum = Number(number ?? 0) + Number(amount)
  if (Number.isNaN(sum))
    throw new TypeError(\`Not two numbers: \${JSON.stringify([number, amount])}\`)
  return sum
}
`,
  request: REQUEST,
  receive: `// The fields of the body, or without one those of the query, and the parameters of the path.
export default (request) => {
  const { body, query, params } = request
  const fields = body ?? query ?? {}
  const isObject = Object.getPrototypeOf(fields) === Object.prototype
  return isObject ? { ...fields, ...params } : fields
}
`,
};

/** A node changes to one of these with its first field. Until then its code is a line or two. */
export const SOURCES_WITH_FIELDS: Readonly<Partial<Record<CodeBlockId, string>>> = {
  get: `// A new key reads as undefined.
export default (
  key,
  ${TEMPLATE_PORTS}
) => {
  ${FILL}
  return cloud.get(fill('key', key, inKey))
}
${IN_KEY}${FILLER}`,
  put: `// The store gets it when the run commits.
export default async (
  key, value,
  ${TEMPLATE_PORTS}
) => {
  ${FILL}
  const filled = fill('value', value)
  await cloud.put(fill('key', key, inKey), filled)
  return filled
}
${IN_KEY}${FILLER}`,
  request: REQUEST,
};

/** The block *HTTP request* of the release 1.1.0. Its nodes can change to today's, which sends the same. */
export const FIRST_REQUEST = `// A repeated call has the same key, so that a service can act only once.
export default async (url, method, body = undefined, cloud) => {
  const headers = { 'idempotency-key': cloud.invocation.key }
  if (body !== undefined) headers['content-type'] = 'application/json'
  const request = { method, headers, body: JSON.stringify(body) }
  const response = await fetch(url, request)
  const text = await response.text()
  if (!response.ok) {
    const error = new Error(\`The service answered \${response.status}.\`, {
      cause: new Error(text.slice(0, 500)),
    })
    throw Object.assign(error, { code: response.status })
  }
  const type = response.headers.get('content-type') ?? ''
  return type.includes('json') && text !== '' ? JSON.parse(text) : text
}
`;
