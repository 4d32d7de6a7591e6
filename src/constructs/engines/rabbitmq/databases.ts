import { Naming } from '../../model/contract/account-support';

/** In bytes: AMQP stores the length of a name in one byte. */
const MAX_LENGTH = 255;

export const RABBITMQ_NAMING: Naming = {
  engine: 'RabbitMQ',
  databases: { reserved: /^\/$/, maxLength: MAX_LENGTH },
  roles: { reserved: /^(admin|guest)$/, maxLength: MAX_LENGTH },
};
