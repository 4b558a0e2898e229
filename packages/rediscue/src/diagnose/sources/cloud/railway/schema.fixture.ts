/**
 * The part of Railway's published GraphQL schema that Rediscue uses, as https://backboard.railway.com/graphql/v2 and
 * https://docs.railway.com/integrations/api describe it. Requests are checked against it.
 */
export const schema = `
scalar DateTime
scalar EnvironmentVariables
scalar EnvironmentConfig
type Query {
  deploymentLogs(deploymentId: String!, endDate: DateTime, filter: String, limit: Int, startDate: DateTime): [Log!]!
  environment(id: String!, projectId: String): Environment!
  environmentStagedChanges(environmentId: String!): EnvironmentPatch!
  privateNetworkEndpointNameAvailable(environmentId: String!, prefix: String!, privateNetworkId: String!): Boolean!
  privateNetworks(environmentId: String!): [PrivateNetwork!]!
  project(id: String!): Project!
  projectToken: ProjectToken!
  projects(after: String, before: String, first: Int, includeDeleted: Boolean, last: Int, orderBy: ProjectsOrderBy,
userId: String, workspaceId: String): QueryProjectsConnection!
  tcpProxies(environmentId: String!, serviceId: String!): [TCPProxy!]!
  variables(environmentId: String!, projectId: String!, serviceId: String, unrendered: Boolean): EnvironmentVariables!
  variablesForServiceDeployment(environmentId: String!, projectId: String!, serviceId: String!): EnvironmentVariables!
}
type Mutation {
  deploymentRedeploy(id: String!, usePreviousImageTag: Boolean): Deployment!
  variableCollectionUpsert(input: VariableCollectionUpsertInput!): Boolean!
  variableDelete(input: VariableDeleteInput!): Boolean!
}
type Environment {
  canAccess: Boolean!
  createdAt: DateTime!
  id: ID!
  name: String!
  serviceInstances(after: String, before: String, first: Int, last: Int): EnvironmentServiceInstancesConnection!
  variables(after: String, before: String, first: Int, last: Int): EnvironmentVariablesConnection!
  volumeInstances(after: String, before: String, first: Int, last: Int): EnvironmentVolumeInstancesConnection!
}
type Project {
  environments(after: String, before: String, first: Int, isEphemeral: Boolean, last: Int, sort: SortOrder):
ProjectEnvironmentsConnection!
  id: ID!
  name: String!
  primaryEnvironmentId: String
}
type ProjectToken {
  environmentId: String!
  projectId: String!
}
type EnvironmentPatch {
  patch(decryptVariables: Boolean): EnvironmentConfig!
  status: EnvironmentPatchStatus!
}
enum EnvironmentPatchStatus { APPLYING COMMITTED STAGED }
type ServiceInstance {
  activeDeployments: [Deployment!]!
  latestDeployment: Deployment
  serviceId: String!
  serviceName: String!
  source: ServiceSource
}
type ServiceSource {
  image: String
  repo: String
}
type Deployment {
  canRedeploy: Boolean!
  createdAt: DateTime!
  id: ID!
  status: DeploymentStatus!
}
enum DeploymentStatus { BUILDING CRASHED DEPLOYING FAILED INITIALIZING NEEDS_APPROVAL QUEUED REMOVED REMOVING SKIPPED
SLEEPING SUCCESS WAITING }
type Log {
  attributes: [LogAttribute!]!
  message: String!
  timestamp: String!
}
type LogAttribute { key: String! value: String! }
type VolumeInstance {
  deletedAt: DateTime
  mountPath: String!
  serviceId: String
}
type Variable {
  isSealed: Boolean!
  name: String!
  serviceId: String
  updatedAt: DateTime!
}
type TCPProxy {
  applicationPort: Int!
  deletedAt: DateTime
  domain: String!
  proxyPort: Int!
}
type PrivateNetwork {
  deletedAt: DateTime
  dnsName: String!
  publicId: String!
}
type PageInfo {
  endCursor: String
  hasNextPage: Boolean!
  hasPreviousPage: Boolean!
  startCursor: String
}
input VariableCollectionUpsertInput {
  environmentId: String!
  projectId: String!
  replace: Boolean
  serviceId: String
  skipDeploys: Boolean
  variables: EnvironmentVariables!
}
input VariableDeleteInput {
  environmentId: String!
  name: String!
  projectId: String!
  serviceId: String
}
type QueryProjectsConnection {
  edges: [QueryProjectsConnectionEdge!]!
  pageInfo: PageInfo!
}
type ProjectEnvironmentsConnection {
  edges: [ProjectEnvironmentsConnectionEdge!]!
  pageInfo: PageInfo!
}
type EnvironmentServiceInstancesConnection {
  edges: [EnvironmentServiceInstancesConnectionEdge!]!
  pageInfo: PageInfo!
}
type EnvironmentVolumeInstancesConnection {
  edges: [EnvironmentVolumeInstancesConnectionEdge!]!
  pageInfo: PageInfo!
}
type EnvironmentVariablesConnection {
  edges: [EnvironmentVariablesConnectionEdge!]!
  pageInfo: PageInfo!
}
type EnvironmentServiceInstancesConnectionEdge {
  cursor: String!
  node: ServiceInstance!
}
enum ProjectsOrderBy { CREATED_AT_DESC NAME_ASC UPDATED_AT_DESC }
enum SortOrder { asc desc }
type QueryProjectsConnectionEdge { cursor: String! node: Project! }
type ProjectEnvironmentsConnectionEdge { cursor: String! node: Environment! }
type EnvironmentVolumeInstancesConnectionEdge { cursor: String! node: VolumeInstance! }
type EnvironmentVariablesConnectionEdge { cursor: String! node: Variable! }
`;
