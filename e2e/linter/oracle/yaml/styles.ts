// Small documents in the styles that people write by hand. kubectl accepts most of them, and YAML 1.2 forbids many.

/** Values in every style. `~` stands for a line break with the indentation of the continuation. */
const VALUES = [
  ...['x', 'x y', 'x#y', 'x:y', 'http://x/#y', '-x', '?x', ':x', 'x,y', 'x]', "it's", 'x"y"', '$(X)', '${X}', 'x~y'],
  ...['"x"', "'x'", '""', "''", '"x#y"', '"x #y"', "'it''s'", '"x\\"y"', '"x\\\'y"', '"x\ty"', '"x\\ y"', '"\\e\\_"'],
  ...['"x~y"', "'x~y'", '"x\\~y"', '"x #z~y"', "'x #z~y'", '"x~~y"', '"x~"', '\'{~"a": 1~}\'', '"x~# y~z"'],
  ...['[]', '{}', '[x]', '[x,]', '[x, y]', '["x","y"]', '[x:y]', '[x:1, y]', '[http://x:80/y]', '[x: y]', '[-x, --y]'],
  ...['[-]', '[x, -]', '[-, x]', '[x:]', '[x:, y]', '[$(X)]', '[x y]', '[x#y]', '["x"#c~]', '[x,#c~y]', '[#c~x]'],
  ...['{x: y}', '{x: y,}', '{x:y}', '{x}', '{x: }', '{x:}', '{x:, y: z}', '{"x":y}', '{"x":"y"}', '{x: -}', '{x: [y]}'],
  ...['{x:[y]}', '{x:{y: z}}', '{? x : y}', '{x: y~}', '{~x: y,~z: 1~}', '{#c~x: y}', '{x:~y}', '[~x,~y~]', '[x~y]'],
  ...["[~x, # it's~y~]", '[~"x", # "c"~"y"~]', '[~# c~x~]', '[~"x #y",~z~]', '[~~x~~]', '["x~y"]', '[[~x~]]'],
  ...['&v x', '&v "x"', '&v [x]', '&v', '!!str x', '!!str', '! x', '!x y', '&v !!str x', '!!map {x: y}', '*d', '[*d]'],
  ...[
    '|~x',
    '|-~x~y',
    '>~x~y',
    '|+~x~',
    '|#c~x',
    '>-#c~x',
    '| # c~x',
    '|~# x',
    '|~x\ty',
    '|~x~\ty',
    '|',
    '|~~x',
    '|2~x',
  ],
  '',
];

/** What may follow a value on its line, and the lines after it. */
const ENDINGS = [
  '',
  ' ',
  '\t',
  '#c',
  ' #c',
  '\t#c',
  "# it's",
  ' # "c"',
  '\r',
  '\n',
  '\n#c',
  '\n   #c',
  '\n\t',
  '\n \t#c',
  '\n      ',
];

/** The places of a value, each with the indentation of its parent. */
const PLACES: ReadonlyArray<readonly [before: string, after: string, indentation: number]> = [
  ['a: ', '\nb: 1\n', 0],
  ['a:\t', '', 0],
  ['a : ', '\n', 0],
  ['a:\n  "b": ', '\n  c: 1\n', 2],
  ['a:\n- ', '\n- 1\n', 0],
  ['a:\n  - b: ', '\n    c: 1\n', 4],
  ['a:\n  b:\n    ', '\nc: 1\n', 2],
  ['a:\n  ? b\n  : ', '\n', 2],
];

/** Every value at every place, with every ending, and with its further lines indented in several ways. */
export function styledDocuments(): string[] {
  const documents = PLACES.flatMap(([before, after, indentation]) =>
    VALUES.flatMap((value) =>
      [indentation + 2, indentation, 0].flatMap((spaces) => {
        const written = value.replaceAll('~', `\n${' '.repeat(spaces)}`);
        return ENDINGS.map((ending) => `d: &d 1\n${before}${written}${ending}${after}`);
      }),
    ),
  );
  return [...new Set(documents)];
}

/** Valid documents with every kind of line. */
const WITHOUT_TABS = [
  'a:\n  - x\n\n  - b: "y"\n\n    # c\n    d: z # c\n\n    e: 1\n',
  'a:\n  b: |\n    x\n\n      y\n\n  c: >-\n\n    x\n  d: |2\n     x\n\ne: 1\n',
  'a:\n  b: [\n    x,\n    "y",\n    z\n  ]\n\n  c: {\n    d: 1, # c\n    e: 2\n  }\n',
  'a:\n  b: x\n    y\n\n  # c\n  c: "x\n    y"\n  ? d\n  : &e 1\n',
];

/** Each of those documents with a tab in one place, which is either added or replaces the spaces there. */
export function documentsWithTabs(): string[] {
  const documents = WITHOUT_TABS.flatMap((text) =>
    [...text].flatMap((_, at) => {
      const [before, after] = [text.slice(0, at), text.slice(at)];
      return [`${before}\t${after}`, `${before}\t${after.replace(/^ +/, '')}`, `${before}    \t${after}`];
    }),
  );
  return [...new Set(documents)];
}
