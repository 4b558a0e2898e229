/** Written by Redis 7.0.15: `d1` is a value of a module that nobody else has, `plain` is 1. */
export const snapshotWithModule = Buffer.from(
  'UkVESVMwMDEw+glyZWRpcy12ZXIGNy4wLjE1+gpyZWRpcy1iaXRzwED6BWN0aW1lwgggK2v6CHVzZWQtbWVtwki+DwD6CGFvZi1iYXNlwAD3gXaH' +
    'LcqXtNABAgECBwD+APsCAAcCZDGBdoctype00AEFB3siYSI6MX0AAAVwbGFpbsAB/44Mh6FxUs10',
  'base64',
);
