import { softwareOf } from '../../src/software';

test("Confluent's ZooKeeper is known by its image, and the number of its user is not", () => {
  expect(softwareOf('confluentinc/cp-zookeeper:7.6.1')).toEqual({ id: 'cp-zookeeper', user: undefined, original: true });
});
