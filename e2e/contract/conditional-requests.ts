/** Bodies and headers shared by the tests of tags. The DAG needs a function `tagged`. */

export const bodies = {
  functions: (n: number) => ({ source: `export default () => ${n}` }),
  dags: (n: number) => ({ nodes: [{ id: `n${n}`, function: 'tagged' }] }),
  keys: (n: number) => ({ value: n }),
};
export const ifMatch = ({ headers }: { headers: Headers }) => ({
  'if-match': headers.get('etag') ?? '',
});
export const IF_NEW = { 'if-none-match': '*' };
