// restoreState, as toolkit/dumps/restore-steps.sh describes it. The collection `restored.backup` is the record. It needs
// `admin`.

const restored = admin.getSiblingDB('restored');
const databases = admin.getMongo().getDBNames().filter(name => !/^(admin|config|local|restored)$/.test(name));

function restoreState() {
  if (restored.backup.findOne({ _id: 'attempt' })) return 'unfinished';
  const whole = restored.backup.findOne({ isWhole: true });
  if (whole) return 'restored ' + whole._id;
  return databases.length > 0 ? 'data' : 'empty';
}
