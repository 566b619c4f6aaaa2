import { sample, sampleSize } from './sample';

const CASES = [...'abcdefghij'];
const environment = process.env;

afterEach(() => {
  process.env = environment;
});

test('with ALL_CASES=0, every run takes the same sample', () => {
  process.env = { ALL_CASES: '0' };
  expect(sample(CASES, 3)).toEqual(['d', 'i', 'j']);
  expect([400, 6].map(sampleSize)).toEqual([40, 1]);
});

test('another seed takes another sample', () => {
  process.env = { ALL_CASES: '0', SEED: '7' };
  expect(sample(CASES, 3)).toEqual(['d', 'f', 'g']);
});

test.each([{}, { ALL_CASES: '1' }])('with the variables %j, no case is left out', (variables) => {
  process.env = variables;
  expect(sample(CASES, 3)).toEqual(CASES);
  expect(sampleSize(400)).toBe(400);
});
