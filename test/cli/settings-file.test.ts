import { fromFile, minorOf } from '../../src/cli/settings-file';

test('a version is read as people write it', () => {
  expect([minorOf('1.31'), minorOf('v1.31.4-gke.1'), minorOf(undefined)]).toEqual([31, 31, undefined]);
  expect(() => minorOf('1.20')).toThrow('--kubernetes-version 1.20 is not a version of Kubernetes from 1.27 on; write for example 1.31');
});

test('fails on settings that are not there', () => {
  expect(() => fromFile('gone.yaml')).toThrow('--config gone.yaml: there is no such file or folder');
});
