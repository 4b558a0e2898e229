/** JSON leaves these out of an object, and writes null for them in an array. */
type Omitted = undefined | symbol | ((...words: never[]) => unknown);

type Item<T> = T extends Omitted ? null : AsJson<T>;

/** The type of `JSON.parse(JSON.stringify(value))`. */
export type AsJson<T> = unknown extends T
  ? T
  : T extends { toJSON(): infer Json }
    ? AsJson<Json>
    : T extends string | number | boolean | null
      ? T
      : T extends Omitted
        ? undefined
        : T extends ReadonlyMap<unknown, unknown> | ReadonlySet<unknown> | RegExp
          ? Record<never, never>
          : T extends readonly unknown[]
            ? { -readonly [Index in keyof T]: Item<T[Index]> }
            : T extends object
              ? { [Key in keyof T as JsonKey<Key, T[Key]>]: AsJson<T[Key]> }
              : never;

type JsonKey<Key, Value> = Key extends symbol
  ? never
  : unknown extends Value
    ? Key
    : [Value] extends [Omitted]
      ? never
      : Key;
