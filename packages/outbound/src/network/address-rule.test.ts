// The rules for hosts and addresses, as pure functions. Nothing here is resolved or dialled.
import { expect, test } from 'vitest';
import { judgeAddress } from './address-rule.ts';
import { isListed, normalEntry, targetOf } from '../base/host-pattern.ts';

const words = (text: string): string[] => text.trim().split(/\s+/u);
const judge = (address: string, port: number, hosts: string[] = []) =>
  judgeAddress(address, port, { hosts, ownPort: 4_600, ownAddresses: () => ['8.8.4.4'] });

test('an entry is kept as URLs spell its host', () => {
  const given = ' API.Pay.Example. |*.Bücher.example:0443|0x7f.1:80|2130706433|[0:0::1]:8080|a_b';
  expect(given.split('|').map(normalEntry)).toEqual(
    words('api.pay.example *.xn--bcher-kva.example:443 127.0.0.1:80 127.0.0.1 [::1]:8080 a_b'),
  );
  const wrong =
    words(`* *. a.*.example *a.example *.10.0.0.1 https://a.example a.example/ me@a.example
    a.example: a.example:0 a.example:65536 a.example:* ::1 [::g] a..example . 10.0.0.0/8 a,b 1.2.3.4.5`);
  expect([...wrong, '', 'a b'].filter((text) => normalEntry(text) !== undefined)).toEqual([]);
});

test('an entry covers its host and its port, or 80 and 443', () => {
  const hosts = ['api.pay.example', '*.chat.example', '127.0.0.1:8080', '[::1]'];
  const covers = (url: string): boolean => isListed(hosts, targetOf(new URL(url))!);
  const covered =
    words(`http://api.pay.example https://API.pay.example./x http://api.pay.example:443
    https://a.chat.example https://a.b.chat.example http://127.1:8080 http://[0::1]`);
  const others = words(`https://api.pay.example:8443 https://pay.example https://x.api.pay.example
    https://api.pay.example.other.example https://chat.example https://mychat.example
    https://a.chat.example:8080 http://127.0.0.1 http://127.0.0.1:808 http://api.pay.example@other.example`);
  expect([...covered, ...others].filter(covers)).toEqual(covered);
});

test('only a public address needs no entry of its own', () => {
  const open = words('1.1.1.1 172.32.0.1 2606:4700::1111 ::ffff:1.1.1.1 64:ff9b::101:101');
  const closed =
    words(`127.0.0.1 127.9.9.9 0.0.0.0 10.0.0.1 172.16.0.1 192.168.1.1 169.254.0.1 100.64.0.1
    198.18.0.1 224.0.0.1 255.255.255.255 0x7f.1 017700000001 :: ::1 fe80::1 fe80::1%eth0 fd00::1 fec0::1
    ff02::1 ::ffff:127.0.0.1 ::ffff:a00:1 ::7f00:1 64:ff9b::a00:1 2002:a00:1:: 2001::1 nonsense`);
  expect([...open, ...closed].filter((one) => judge(one, 443) === 'allowed')).toEqual(open);
});

test('another address counts if it is listed itself, with that port', () => {
  const hosts = ['localhost:9000', '127.0.0.1:8080', '[fd00::1]:8080', '10.0.0.1'];
  expect(judge('127.0.0.1', 8_080, hosts)).toBe('allowed');
  expect(judge('::ffff:7f00:1', 8_080, hosts)).toBe('allowed');
  expect(judge('fd00:0::1', 8_080, hosts)).toBe('allowed');
  expect(judge('10.0.0.1', 443, hosts)).toBe('allowed');
  expect(judge('10.0.0.1', 8_080, hosts)).toBe('not-listed');
  expect(judge('127.0.0.1', 9_000, hosts)).toBe('not-listed');
  expect(judge('127.0.0.2', 8_080, hosts)).toBe('not-listed');
});

test('the own port never counts, except at a public address of another machine', () => {
  for (const address of words('127.0.0.1 127.0.0.2 0.0.0.0 10.0.0.1 8.8.4.4'))
    expect(judge(address, 4_600, [`${address}:4600`]), address).toBe('own-port');
  expect(judge('::1', 4_600, ['[::1]:4600'])).toBe('own-port');
  expect(judge('1.1.1.1', 4_600)).toBe('allowed');
});
