import { storeErrors } from './errors.ts';

const part = '[A-Za-z0-9_=+-][A-Za-z0-9._=+-]*';
const wholeName = new RegExp(`^${part}(/${part})*$`);
const namePrefix = new RegExp(`^(${part}/)*(${part})?$`);
/** The maximum key length of object stores, minus room for the store's prefix. */
const maxCharacters = 800;

/** Whether it can be the name of one of our objects. Others in the store are ignored. */
export const isName = (name: string): boolean => name.length <= maxCharacters && wholeName.test(name);

/** A name may come from a person: it must not lead out of the store. Throws `store/bad-name`. */
export function checkName(name: string): void {
  if (!isName(name)) throw storeErrors.badName({});
}

export function checkPrefix(prefix: string): void {
  if (prefix.length > maxCharacters || !namePrefix.test(prefix)) throw storeErrors.badName({});
}
