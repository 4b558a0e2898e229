import { placeOf, placeText, sourceText } from '../declared/places.ts';
import type { TargetView } from '../define.ts';
import { type Action, change, fix } from '../fixes/index.ts';

/** Where the password goes if the address is `host:port`. Null for an address that can hold one. */
export function passwordBesideAddress(target: TargetView): { lack: string; fix: Action } | null {
  const plain = target.consumers.find(({ plainAddress }) => plainAddress)?.plainAddress;
  if (plain === undefined) return null;
  const { password, passesNone } = plain;
  if (passesNone)
    return {
      lack: `the client in ${placeText(passesNone)} passes none`,
      fix: change("Pass the server's password to this client, from a setting of its own", passesNone),
    };
  if (password?.place)
    return {
      lack: `${password.name} in ${placeText(password.place)} gives none`,
      fix: change(`Set ${password.name} to the server's password`, password.place),
    };
  const unnamed = target.consumers.some(({ client }) => client)
    ? "Add a setting for the server's password, and pass it to the client in your code"
    : "Give your app the server's password in a setting of its own. Its manual has the name";
  const title = password ? `Set ${password.name} to the server's password, beside the address` : unnamed;
  const place = password && placeOf(target);
  return {
    lack: `${sourceText(target)} is only a host and a port`,
    fix: place ? change(title, place) : fix(title),
  };
}
