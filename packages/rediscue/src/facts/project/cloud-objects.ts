import { z } from 'zod';
import { FilePlace, SecretShape } from '../shared.ts';
import { objectOf } from './object-of.ts';

/** Which plan something belongs to: two of them share nothing but files. */
const plan = {
  /** Folder of the root module. */
  root: z.string(),
  variant: z.string().nullable(),
};

const PlacedText = z.object({ text: z.string().nullable(), place: FilePlace });

/** A network by its name or, where that is not known, by the address of its resource. */
const Network = z.object({ by: z.enum(['name', 'resource']), is: z.string() });
export type DeclaredNetwork = z.infer<typeof Network>;

/** The name of an attribute or block, and its place in the file. */
const Attribute = z.object({ name: z.string(), place: FilePlace });

/** Infrastructure code: managed Redis, the services that use it, and the networks between them. Without values. */
export const cloudObjects = [
  objectOf('managed-redis', {
    ...plan,
    type: z.string(),
    mode: z.enum(['managed', 'data']),
    /** Its ID at the provider. */
    id: z.string().nullable(),
    region: z.string().nullable(),
    /** It takes no connection without TLS, by this attribute or its default. */
    onlyTls: z.object({ attribute: z.string().nullable(), place: FilePlace }).nullable().default(null),
  }),
  /** A cluster whose pods are given the address of a cache in another network. */
  objectOf('cluster-outside-network', {
    network: z.string(),
    cache: z.string(),
    cacheNetwork: z.string(),
    cachePlace: FilePlace,
  }),
  /** A managed cache of a project with a network of its own, which gets the provider's default one. */
  objectOf('cache-outside-network', {
    /** The missing attributes. */
    attributes: z.array(z.string()),
    isInDefault: z.boolean(),
    /** A security group that opens its port, and that it doesn't get. */
    group: z.object({ name: z.string(), place: FilePlace }).nullable(),
  }),
  /** A client that gets the address of `cache`, and whose security groups the cache's group `into` doesn't let in. */
  objectOf('security-group-closed', {
    groups: z.array(z.string()),
    cache: z.string(),
    port: z.number(),
    into: z.string(),
    /** The rule that admits other clients. */
    rule: FilePlace,
  }),
  /** The address of a managed Redis as a text has it, named after its host. */
  objectOf('written-address', { scheme: z.string().nullable(), port: z.number() }),
  /**
   * `redis://` before the host of a managed Redis, after whose resource it is named, which takes only TLS by this
   * attribute. `variable`: what it is given to.
   */
  objectOf('plain-address', {
    attribute: z.string().nullable(),
    place: FilePlace,
    variable: z.string().nullable().default(null),
  }),
  /** A connection string with TLS whose port, as written, is the property `port` of Azure's Redis. */
  objectOf('azure-tls-connection', {}),
  /** A container service or function with variables of Redis. */
  objectOf('cloud-service', {
    ...plan,
    cloud: z.enum(['google', 'aws', 'azure']),
    /** All files of its module could be read in full. */
    complete: z.boolean(),
    region: PlacedText.nullable(),
    /** Its variables of Redis. `value`: the name of a host, if it is written there. */
    redis: z.array(z.object({ variable: z.string(), value: z.string().nullable(), place: FilePlace })),
    /** How it reaches private addresses; null where its kind is always inside of a network. */
    access: z
      .object({
        /** `none`: it has no access; `maybe`: the files do not show it. */
        state: z.enum(['none', 'connector', 'direct', 'maybe']),
        connector: z.object({ name: z.string(), place: FilePlace }).nullable(),
        connectorRegion: z.string().nullable(),
        /** Network that it leads into. */
        network: Network.nullable(),
        egress: PlacedText.nullable(),
        place: FilePlace,
      })
      .nullable(),
    /** Managed instances that its variables refer to. */
    instances: z.array(
      z.object({
        name: z.string(),
        type: z.string(),
        place: FilePlace,
        variable: Attribute,
        region: PlacedText,
        network: Network.nullable(),
        /** Addresses that were reserved for it: `10.0.0.0/29`. */
        range: z.string().nullable(),
      }),
    ),
    /** Secrets of a store that its variables of Redis read. */
    secrets: z.array(
      z.object({
        variable: z.string(),
        place: FilePlace,
        /** The declared `cloud-secret`, by its name. */
        secret: z.string().nullable(),
        /** A resource that it refers to and that no file declares. */
        undeclared: z.string().nullable(),
        /** Its name in the store, where that is written. */
        id: z.string().nullable(),
      }),
    ),
  }),
  /** A secret of a store, with the versions that files give it. */
  objectOf('cloud-secret', {
    ...plan,
    mode: z.enum(['managed', 'data']),
    /** Its name in the store. */
    id: z.string().nullable(),
    versions: z.array(
      z.object({
        /** Null: its value is not known. */
        shape: SecretShape.nullable(),
        /** Its value ends or begins with a line's end or a space. */
        stray: z.enum(['newline', 'space']).nullable(),
        /** A certificate, or another text of several lines. */
        isDocument: z.boolean(),
        enabled: z.boolean().nullable(),
        /** Its value is set elsewhere later: this is only the first one. */
        ignored: z.boolean(),
        place: FilePlace,
      }),
    ),
  }),
  objectOf('terraform-provider', {
    name: z.string(),
    /** Constraint as written. */
    version: z.string().nullable(),
    /** Exact version of a lock file beside or above. */
    locked: z.string().nullable(),
  }),
] as const;
