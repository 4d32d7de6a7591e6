// Makes the server in this pod encrypt its new connections to the other members.

#include administrator.js
connectAsAdministrator(process.env.LOCAL).adminCommand({ setParameter: 1, tlsMode: 'preferTLS' });
