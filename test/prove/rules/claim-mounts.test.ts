import { changed, findings } from './sound';

const rule = 'hygiene/claim-mounts';
const DATA = '        - {name: data, mountPath: /data}\n';

describe(rule, () => {
  it('reports a claim that no container mounts', () => {
    expect(findings(changed([DATA, '']))).toEqual([
      `${rule} warning 28:16 no container of StatefulSet db mounts the PVC data`,
    ]);
  });

  it('reports a named claim that no container mounts', () => {
    expect(
      findings(
        changed([
          '      volumes:\n',
          '      volumes:\n      - {name: files, persistentVolumeClaim: {claimName: files}}\n',
        ]),
      ),
    ).toContain(`${rule} warning 27:10 no container of StatefulSet db mounts the PVC files`);
  });

  it('accepts a claim that an init container mounts, and a block device', () => {
    const init =
      '      initContainers:\n      - {name: init, image: "db:17.2", volumeMounts: [{name: data, mountPath: /data}]}\n      volumes:\n';
    expect(findings(changed([DATA, ''], ['      volumes:\n', init]))).toEqual([]);
    expect(
      findings(
        changed(
          [DATA, ''],
          ['accessModes:', 'volumeMode: Block, accessModes:'],
          [
            '        volumeMounts:\n',
            '        volumeDevices: [{name: data, devicePath: /dev/data}]\n        volumeMounts:\n',
          ],
        ),
      ),
    ).toEqual([]);
  });
});
