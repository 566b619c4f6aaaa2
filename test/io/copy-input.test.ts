import { Lazy, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { copyInput } from '../../src/io/copy-input';

describe('copyInput', () => {
  test('copies nested lists and maps', () => {
    const input = { ports: [{ number: 80 }], labels: { a: 'b' } };
    const copy = copyInput(input);
    input.ports[0].number = 81;
    input.ports.push({ number: 82 });
    input.labels.a = 'c';
    expect(copy).toEqual({ ports: [{ number: 80 }], labels: { a: 'b' } });
  });

  test.each([
    ['a lazy value', Lazy.any({ produce: () => 1 })],
    ['a token', { resolve: () => 1 }],
  ])('keeps %s, as the argument and inside it', (_, value) => {
    expect(copyInput(value)).toBe(value);
    expect(copyInput({ values: [value] }).values[0]).toBe(value);
  });

  test('keeps an instance of a class inside the argument', () => {
    const storage = Size.gibibytes(1);
    expect(copyInput({ storage }).storage).toBe(storage);
  });

  test('keeps an object whose methods are not enumerable, as jsii creates them for Python', () => {
    const peer = Object.defineProperty({}, 'toNetworkPolicyPeerConfig', { value: () => ({}) });
    expect(copyInput({ peer }).peer).toBe(peer);
  });

  test.each([
    ['a container of cdk8s-plus', new kplus.Container({ image: 'example/db:1' })],
    ['a construct', Testing.chart()],
    ['a Map', new Map()],
  ])('keeps %s inside the argument, although its class has getters', (_, value) => {
    expect(copyInput({ value }).value).toBe(value);
  });

  test('copies props whose getter returns a new instance of their class', () => {
    class Props {
      public constructor(public readonly replicas: number) {}

      public get variants() {
        return { small: new Props(1) };
      }
    }
    const copy = copyInput(new Props(3));
    expect([copy.replicas, copy.variants.small.replicas]).toEqual([3, 1]);
  });

  test('copies props that have a callback', () => {
    const input = { onReady: () => 1, args: ['a'] };
    const copy = copyInput(input);
    input.args.push('b');
    expect(copy.args).toEqual(['a']);
  });

  test('copies inherited entries, a map without a prototype, and a key called __proto__', () => {
    const input = Object.assign(Object.create({ replicas: 3 }), {
      labels: Object.assign(Object.create(null), { a: 'b' }),
      data: JSON.parse('{"__proto__":{"x":1}}'),
    });
    const copy = copyInput(input);
    input.labels.a = 'c';
    expect(JSON.stringify(copy)).toBe('{"labels":{"a":"b"},"data":{"__proto__":{"x":1}},"replicas":3}');
  });

  test('copies an object that refers to itself', () => {
    const input: Record<string, unknown> = {};
    input.self = input;
    const copy = copyInput(input);
    expect(copy).not.toBe(input);
    expect(copy.self).toBe(copy);
  });
});
