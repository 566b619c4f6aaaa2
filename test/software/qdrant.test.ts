import { softwareOf } from '../../src/software';

test('the user of Qdrant is known only for its unprivileged image', () => {
  expect(softwareOf('qdrant/qdrant:v1.19.0-unprivileged')?.user).toEqual({ start: 1000 });
  expect(softwareOf('qdrant/qdrant:v1.15')).toEqual({ id: 'qdrant', user: undefined, original: true });
});
