/** `a7b`: digits between letters. */
const digits = /[a-z]\d+(?=[a-z])/gi;
/** `hQ0`: a capital behind a small letter that begins no word. */
const capitals = /[a-z][A-Z](?![a-z])/g;
/** Pairs of letters that no language has, and no command of Redis. */
const pairs = new RegExp(
  'q(?=[b-dfghjkmnpvwxyz])|j(?=[bcfghjlmnqtxyz])|v(?=[bfgjkqwxz])|x(?=[bgjkqvwz])|' +
    'z(?=[bdgjnqtvwx])|w(?=[jqvz])|[bcdfghk](?=x)',
  'gi',
);

/**
 * How much in a text looks drawn by lot. Words and names such as `node-1`, `redisUrl`, `K8S_TOKEN` and `v1beta1` have
 * one mark at most.
 */
export const marks = (text: string): number =>
  [digits, capitals, pairs].reduce((sum, form) => sum + (text.match(form)?.length ?? 0), 0);
