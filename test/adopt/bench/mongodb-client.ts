import { Client } from './release';

/** An application with the passwords that the renderings have. `auditor` is a user that the chart does not know. */
export function mongodbClient(address: string, options: string, certificates?: string): Client {
  const tls = certificates
    ? '&tls=true&tlsCAFile=/certificates/ca.crt&tlsCertificateKeyFile=/certificates/client.pem'
    : '';
  const uri = (user: string, password = `${user}-pass`): string =>
    `mongodb://${user}:${password}@${address}/shop?authSource=${user === 'root' ? 'admin' : 'shop'}&serverSelectionTimeoutMS=3000${options}${tls}`;
  const shell = (script: string): string => `mongosh --quiet --nodb --eval '${script}'`;
  return {
    image: 'mongo:8.0',
    certificates,
    prepare: shell(`const shop = connect("${uri('root')}");
      shop.names.createIndex({ name: 1 }, { unique: true, collation: { locale: "de" } });
      for (const name of ["Ärger", "zebra", "Apfel"]) shop.names.replaceOne({ name }, { name }, { upsert: true });
      if (!shop.getUser("auditor")) shop.createUser({ user: "auditor", pwd: "auditor-pass", roles: ["read"] })`),
    // The same number again is no error: the answer to the first may have been lost.
    writer: `exec ${shell(`let shop;
      for (let number = 1; ; sleep(1000)) {
        try {
          shop ??= connect("${uri('shop')}");
          shop.written.replaceOne({ _id: number }, {}, { upsert: true });
          print(number++);
        } catch (error) { print(error.message); }
      }`)}`,
    readers: [shell(`print(connect("${uri('auditor')}").written.distinct("_id").join("\\n"))`)],
    facts: shell(`const shop = connect("${uri('root')}");
      printjson([shop.getUsers({ showCredentials: true }).users, shop.names.getIndexes(), shop.hello().setName, shop.hello().hosts, shop.hello().arbiters]);
      print(shop.names.find().collation({ locale: "de" }).sort({ name: 1 }).toArray().map(({ name }) => name));
      for (const wrong of ["${uri('root', 'wrong')}", "${uri('root').replace(/root:.*@/, '')}"]) {
        try { connect(wrong).names.findOne(); } catch (error) { print(error.codeName); continue; }
        quit(1);
      }`),
  };
}
