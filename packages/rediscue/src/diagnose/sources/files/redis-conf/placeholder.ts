/** A template's placeholder is another fault, and the real value is not known. */
export const isVariable = (value: string): boolean => /\$\{?[A-Za-z_]|\{\{|<[A-Z_]+>|%[A-Za-z_]+%/.test(value);
