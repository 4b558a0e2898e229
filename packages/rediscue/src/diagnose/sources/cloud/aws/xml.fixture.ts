type Json = Readonly<Record<string, unknown>>;

/** Names of the entries of lists in the answers of ElastiCache and IAM; the others are `member`. */
const entries: Readonly<Record<string, string>> = {
  ReplicationGroups: 'ReplicationGroup',
  NodeGroups: 'NodeGroup',
  NodeGroupMembers: 'NodeGroupMember',
  MemberClusters: 'ClusterId',
  CacheClusters: 'CacheCluster',
  CacheNodes: 'CacheNode',
  SecurityGroupIds: 'SecurityGroupId',
  SubnetIds: 'SubnetId',
};

/** Names in the answers of EC2, where these aren't those of `aws` with a small letter at the beginning. */
const ofEc2: Readonly<Record<string, string>> = {
  SecurityGroups: 'securityGroupInfo',
  UserIdGroupPairs: 'groups',
  Subnets: 'subnetSet',
  VpcPeeringConnections: 'vpcPeeringConnectionSet',
  Description: 'groupDescription',
};

const escaped = (value: unknown): string =>
  `${value}`.replace(/[&<>]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[sign] ?? sign);

/** An answer, or (`Error`) an error document, in the XML of the service. */
export function toXml(operation: string, answer: unknown, form: 'query' | 'ec2'): string {
  // Error documents have the same names everywhere.
  const inner = elements(answer as Json, operation === 'Error' ? 'query' : form);
  if (operation === 'Error')
    return form === 'ec2'
      ? '<?xml version="1.0" encoding="UTF-8"?>\n' +
          `<Response><Errors><Error>${inner}</Error></Errors><RequestID>1</RequestID></Response>`
      : `<ErrorResponse xmlns="http://aws.amazon.com/"><Error><Type>Sender</Type>${inner}</Error></ErrorResponse>`;
  return form === 'ec2'
    ? '<?xml version="1.0" encoding="UTF-8"?>\n' +
        `<${operation}Response xmlns="http://ec2.amazonaws.com/doc/2016-11-15/">\n` +
        `    <requestId>1</requestId>\n${inner}</${operation}Response>`
    : `<${operation}Response xmlns="http://aws.amazon.com/">\n  <${operation}Result>${inner}</${operation}Result>\n` +
        `  <ResponseMetadata><RequestId>1</RequestId></ResponseMetadata>\n</${operation}Response>`;
}

function elements(value: Json, form: 'query' | 'ec2'): string {
  return Object.entries(value)
    .map(([key, each]) => {
      const small = ofEc2[key] ?? `${key.charAt(0).toLowerCase()}${key.slice(1)}`;
      const name = form === 'query' ? key : small;
      if (Array.isArray(each)) {
        const entry = form === 'ec2' ? 'item' : (entries[key] ?? 'member');
        const items = each.map((one) => `<${entry}>${inside(one, form)}</${entry}>\n`);
        return items.length === 0 ? `<${name}/>` : `<${name}>\n${items.join('')}</${name}>`;
      }
      return `<${name}>${inside(each, form)}</${name}>\n`;
    })
    .join('');
}

const inside = (value: unknown, form: 'query' | 'ec2'): string =>
  typeof value === 'object' && value !== null ? elements(value as Json, form) : escaped(value);
