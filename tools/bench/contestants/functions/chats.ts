/** A chat in three ways. Each yields the tokens of the model at `MODEL_URL`, in Stormglass and in Node. */
export const chatSources = {
  openai: `import OpenAI from 'openai';
    const { MODEL_KEY: apiKey, MODEL_URL: baseURL } = process.env;
    const { completions } = new OpenAI({ apiKey, baseURL }).chat;
    export default async function* (question) {
      const messages = [{ role: 'user', content: question }];
      for await (const { choices } of await completions.create({ model: 'small', messages, stream: true }))
        if (choices[0].delta.content) yield choices[0].delta.content;
    }`,
  ai: `import { streamText } from 'ai';
    import { createOpenAICompatible } from '@ai-sdk/openai-compatible';
    const { MODEL_KEY: apiKey, MODEL_URL: baseURL } = process.env;
    const model = createOpenAICompatible({ name: 'mock', apiKey, baseURL })('small');
    export default async function* (question) {
      yield* streamText({ model, prompt: question }).textStream;
    }`,
  plain: `export default async function* (question) {
      const messages = [{ role: 'user', content: question }];
      const { body } = await fetch(process.env.MODEL_URL + '/chat/completions', {
        method: 'POST',
        headers: { authorization: 'Bearer ' + process.env.MODEL_KEY, 'content-type': 'application/json' },
        body: JSON.stringify({ model: 'small', messages, stream: true }),
      });
      const decoder = new TextDecoder();
      let rest = '';
      for await (const bytes of body) {
        const lines = (rest + decoder.decode(bytes, { stream: true })).split('\\n');
        rest = lines.pop();
        for (const line of lines) {
          const token = line.startsWith('data: {') && JSON.parse(line.slice(6)).choices[0].delta.content;
          if (token) yield token;
        }
      }
    }`,
} as const;
export type ChatWay = keyof typeof chatSources;
