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
