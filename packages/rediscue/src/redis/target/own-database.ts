/** How a printed restore with `--db` names its server. A URL that ends in `/0` would send the keys to database 0. */
export const intoOwnDatabase = (target: string, database: number | null): string =>
  database ? target.replace(/(?<=:.*)\/0$/, '') : target;
