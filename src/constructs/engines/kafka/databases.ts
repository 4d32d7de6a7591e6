import { Naming } from '../../model/contract/account-support';

const NAMES = { pattern: /^[\w.-]+$/, description: 'letters, digits, dots, underscores and hyphens' };

/** https://github.com/apache/kafka/blob/trunk/clients/src/main/java/org/apache/kafka/common/internals/Topic.java */
export const KAFKA_NAMING: Naming = {
  engine: 'Kafka',
  databases: { maxLength: 200, only: NAMES },
  roles: { reserved: /^(admin|ANONYMOUS)$/, only: NAMES },
};

/**
 * The servers log in as `admin`, who has all rights. At the port of the controllers, every client with a certificate is
 * `admin`.
 *
 * @see https://kafka.apache.org/documentation/#security_authz
 */
export const KAFKA_AUTHORIZER: { readonly [name: string]: string } = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:admin',
  'listener.name.controller.ssl.principal.mapping.rules': 'RULE:^.*$/admin/',
};
