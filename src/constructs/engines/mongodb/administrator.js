// connectAsAdministrator(ADDRESS) logs in as root. While root does not have the password of the Secret, it logs in as
// the servers do among each other: as __system, with the first key of the key file.
// https://www.mongodb.com/docs/manual/core/security-internal-authentication/

const fs = require('fs');
const rootPassword = fs.readFileSync('/accounts/admin/password', 'utf8');
// https://www.rfc-editor.org/rfc/rfc4013#section-2.3
const hasControl = password => /[\0-\x1f\x7f]/.test(password);

function connectAsAdministrator(address) {
  // mongosh does not await the value of a `return`, so an error there would pass the `catch`.
  let admin;
  try {
    if (rootPassword && !hasControl(rootPassword)) admin = connect(address, 'root', rootPassword);
  } catch (error) {
    if (error.codeName !== 'AuthenticationFailed') throw error;
  }
  const key = process.env.KEY.split(/[-,]/).map(each => each.replace(/[^\w+/=]/g, '')).find(Boolean);
  return admin ?? connect(address + '&authSource=local', '__system', key);
}
