import { awaitsSubstitution } from '../../../src/model/objects/completion/replaced-values';
import { isFilledInLater } from '../../../src/model/values/placeholders';

describe('isFilledInLater', () => {
  test.each([
    '${NAME}',
    'db-${name}-0',
    '${NAME:=1.2}',
    '${NAME/a/b}',
    '${{REPLICAS}}',
    '$name',
    'prod-$STAGE',
    '$(NAMESPACE)',
    '{{ .Values.password | b64enc }}',
    '${Token[TOKEN.12]}',
    '${TfToken[TOKEN.0]}',
    '__PASSWORD__',
    '@VERSION@',
    '<path:kv/db#password>',
    'ENC[AES256_GCM,data:abc]',
    'ref+vault://kv/db#/password',
    'vault:secret/data/db#password',
  ])('recognizes %s', (value) => {
    expect(isFilledInLater(value)).toBe(true);
  });

  test.each(['', 'pa$Sword', 'a$b', '${}', '{"a":{"b":1}}', '50%', '<nil>', '<no value>', 'vault:1.20', 7, undefined])(
    'takes %j for a final value',
    (value) => {
      expect(isFilledInLater(value)).toBe(false);
    },
  );
});

describe.each(['data', 'stringData'])('a value in the %s of a Secret', (field) => {
  test.each([
    ['Xk$R7/p@ss', false],
    ['Pa$$W0RD@/#', false],
    ['$PASSWORD', true],
    ['postgres://app:${PASSWORD}@db', true],
  ])('that reads %s awaits a substitution: %s', (password, awaits) => {
    expect(awaitsSubstitution({ kind: 'Secret', [field]: { password } }, [field, 'password'])).toBe(awaits);
  });
});
