/** Goal: a container that a probe kills again and again gets that answer while it runs, too. */
import { diagnosisOfText } from './live';
import { diagnosisText } from '../../src/report/diagnose/text';

const TIMES = 'delay=0s timeout=2s period=10s #success=1 #failure=3';

function answer({ killer = 'liveness', age = '15s', startup = '' }): string {
  const pasted = `Name:             wiki-0
Namespace:        docs
Node:             a/10.0.0.1
Status:           Running
Controlled By:    StatefulSet/wiki
Containers:
  wiki:
    Image:          example.com/wiki:1
    State:          Running
    Last State:     Terminated
      Reason:       Error
      Exit Code:    137
    Ready:          False
    Restart Count:  5
    Liveness:   http-get http://:80/ ${TIMES}${startup && `\n    Startup:    ${startup} ${TIMES}`}
Events:
  Type     Reason     Age   From     Message
  ----     ------     ----  ----     -------
  Normal   Killing    ${age}   kubelet  Container wiki failed ${killer} probe, will be restarted
`;
  return diagnosisText(diagnosisOfText(pasted)).replace(/\s+/g, ' ');
}

test('without a startupProbe, it needs one', () =>
  expect(answer({})).toMatch(/is killed by its livenessProbe.*startupProbe/));

test('a startupProbe that kills it needs more time', () =>
  expect(answer({ killer: 'startup', startup: 'tcp-socket :80' })).toContain('is killed by its startupProbe'));

test('after a startupProbe has passed, the livenessProbe needs more time', () => {
  const text = answer({ startup: 'tcp-socket :80' });
  expect(text).toMatch(/is killed by its livenessProbe.*raise timeoutSeconds or failureThreshold/);
  // A patch would give the startupProbe a second handler.
  expect(text).not.toMatch(/kubectl patch|before it has started/);
});

test('an old kill is not the cause', () => expect(answer({ age: '50m' })).toContain('needs to become ready'));
