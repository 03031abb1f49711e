/**
 * The functions of docs/reference/cloud.md are complete, and return what the page shows.
 */
import { putSecret, unwrap } from '@stormglass/client';
import { cloudMembers, latticeMembers } from '@stormglass/core';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { sectionsOf } from '../drivers/manual-page.ts';
const SHOWN_RESULT = /\n\/\/ → (?<json>.+)$/u;
const STATED_LEVEL = /^\/\/ Run this at the level lww\./u;

test('every member of cloud has a row in the table, and a section with the row’s example', async ({
  api,
  unique,
}) => {
  const name = unique('members');
  await api.putFunction(
    name,
    `export default (cloud) => [
      ...Object.keys(cloud).map((name) => 'cloud.' + name),
      ...Object.keys(cloud.lattice).map((name) => 'cloud.lattice.' + name),
    ]`,
  );
  const members = (await api.invokeFunction(name)).result as string[];
  const rows = new Map([
    ...Object.entries(cloudMembers).map(
      ([member, row]) => [`cloud.${member}`, row.example] as const,
    ),
    ...Object.entries(latticeMembers).map(
      ([member, row]) => [`cloud.lattice.${member}`, row.example] as const,
    ),
  ]);
  expect(new Set(rows.keys())).toEqual(new Set(members));
  const documented = new Map(
    sectionsOf('reference/cloud').flatMap(({ heading, blocks }) => {
      const member = /^`(?<member>cloud\.[\w.]+)`$/u.exec(heading)?.groups?.['member'];
      return member === undefined ? [] : [[member, blocks[0]?.code] as const];
    }),
  );
  expect(new Set(documented.keys()), 'the sections of docs/reference/cloud.md').toEqual(
    new Set(members),
  );
  for (const [member, example] of rows) {
    expect(example).toContain(member);
    expect(documented.get(member), `the example of ${member}`).toContain(example);
  }
});

test('the examples of cloud return what the page shows', async ({ api, unique }) => {
  // The page supposes two concurrent carts. Puts that continue one token know nothing of each other.
  const [look, fill] = [unique('look'), unique('fill')];
  const causal = { consistency: 'causal' } as const;
  await api.putFunction(look, `export default (cloud) => cloud.siblings('cart:ann')`);
  await api.putFunction(fill, `export default (item, cloud) => cloud.put('cart:ann', [item])`);
  await api.invokeFunction(fill, { item: 'nothing yet' }, causal);
  const { session } = await api.invokeFunction(look, {}, causal);
  for (const item of ['tea', 'milk'])
    await api.invokeFunction(fill, { item }, { ...causal, session });

  await unwrap(putSecret(api.client, 'HOOK', { value: 'key', hosts: [] }));

  const examples = sectionsOf('reference/cloud').flatMap(({ heading, blocks }) =>
    blocks
      .filter(({ language }) => language !== 'json')
      .map(({ code }) => ({ heading, code, name: unique('example') })),
  );
  expect(examples.length).toBeGreaterThan(0);
  for (const { name, code } of examples) await api.putFunction(name, code);
  // A session that has seen both carts finds them on any cache.
  const afterBoth = { ...causal, session };
  await expect
    .poll(async () => {
      const answer = await api.invokeFunction(look, {}, afterBoth);
      afterBoth.session = answer.session;
      return answer.result;
    })
    .toHaveLength(2);
  const check = async ({ heading, code, name }: (typeof examples)[number]) => {
    const shown = SHOWN_RESULT.exec(code)?.groups?.['json'];
    expect(shown, `the example of ${heading} ends with its result`).toBeDefined();
    const consistency = STATED_LEVEL.test(code) ? 'lww' : undefined;
    const options = heading.includes('siblings') ? afterBoth : ({ consistency } as const);
    expect((await api.invokeFunction(name, {}, options)).result, heading).toEqual(
      JSON.parse(shown!),
    );
  };
  // The examples with messages talk to each other. A recipient has 2 s to take one, so they do not share
  // their workers with the cold starts of all the others.
  const groups = Map.groupBy(examples, ({ code }) => code.includes('cloud.send('));
  for (const group of groups.values()) await Promise.all(group.map(check));
});
