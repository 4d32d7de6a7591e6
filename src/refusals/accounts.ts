import type { Refusal } from './refusal';

/** Refusals of the pod that hands the passwords to the servers, and of migrations. */
export const ACCOUNT_REFUSALS: readonly Refusal[] = [
  {
    id: 'secret-not-read',
    problem: 'Cannot read the Secret $secret (status $status).',
    steps: [{ text: 'Apply the Role of this Deployment, and let its pod reach the API server.' }],
  },
  {
    id: 'secret-answer-unknown',
    problem: 'Cannot read the Secret $secret: the answer is not one of the API server. No password changes.',
    steps: [{ text: 'Look for a proxy between this pod and the API server.' }],
  },
  {
    id: 'secret-name-taken',
    problem: 'The Secret $secret belongs to somebody else, and would get the passwords of all roles.',
    steps: [{ text: 'Give that Secret another name.' }],
  },
  {
    id: 'connection-secret-taken',
    problem: 'The Secret $secret belongs to somebody else, and stays as it is.',
    steps: [{ text: 'Write another name in `addConnectionSecret`, or delete that Secret.' }],
  },
  {
    id: 'ca-unusable',
    problem:
      'The Secret $CA_SECRET is lost, or has no CA with its key. The servers keep their certificate, and it is not renewed.',
    steps: [
      { text: 'Restore the Secret from your copy.' },
      {
        text: 'Without a copy, begin with a new CA, and go on as the manual says under "Replace the CA":',
        command:
          'kubectl create secret generic $CA_SECRET --from-literal=replacement=trust --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts -f -',
      },
    ],
  },
  {
    id: 'servers-without-certificate',
    problem:
      'Servers of $COMMON_NAME run without the certificate that the database issues, and would refuse a server that has it. So the new pod waits, and the others serve.',
    steps: [
      {
        text: 'To keep the database as it is, write `tls: false` in the StatefulDatabase, and apply that. Then delete the pod that waits:',
        command: 'kubectl delete pod $waiting --ignore-not-found',
      },
      { text: 'To close it, run `plan` for this change. It has the steps, which stop all servers once.' },
    ],
  },
  {
    id: 'ca-step-unknown',
    problem: 'The key replacement of the Secret $CA_SECRET names no step. No certificate changes.',
    steps: [{ text: 'Write trust, sign or finish there. To keep the present CA, write done.' }],
  },
  {
    id: 'certificate-not-issued',
    problem: 'OpenSSL cannot issue the certificate of the Secret $CERTIFICATE_SECRET: $reason',
    steps: [{ text: 'Write only host names in `dnsNames`, and an image with OpenSSL 3 in `accounts.opensslImage`.' }],
  },
  {
    id: 'openssl-not-copied',
    problem: 'This image lacks openssl or glibc, so the database gets no certificate.',
    steps: [{ text: 'Leave `accounts.opensslImage` out, or name a mirror of its default.' }],
  },
  {
    id: 'migration-not-current',
    problem: 'The applied manifests do not have the Job $JOB. It runs only if its commit is applied again.',
    steps: [{ text: 'If it was reverted or replaced, delete it:', command: 'kubectl delete job $JOB' }],
  },
  {
    id: 'secret-not-written',
    problem: 'Cannot write the Secret $secret: $reason',
    steps: [{ text: 'Remove that obstacle, such as a quota. The pod tries again.' }],
  },
  {
    id: 'login-refused',
    problem: 'The login $user does not work in the database $reason',
    steps: [
      {
        text: 'If somebody has changed its password by hand, or has locked it or let it expire, wait two minutes: the servers set it back.',
      },
      { text: 'Otherwise, the log of the servers says why. Do not change the Secret of the login.' },
    ],
    keepsServing: true,
    summary: 'cannot log in',
  },
  {
    id: 'writes-refused',
    problem: 'The login $user cannot write to the database $reason',
    steps: [
      {
        text: 'Unless somebody has stopped the writes on purpose, remove that cause. No restart of a server is needed.',
      },
    ],
    keepsServing: true,
    summary: 'cannot write',
  },
  {
    id: 'password-missing',
    problem: 'The role $user needs the key $source_field in the Secret $source.',
    steps: [{ text: 'That Secret is not generated: create it, or add the key.' }],
  },
];
