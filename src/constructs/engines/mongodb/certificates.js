// Makes the server in this pod read its certificates again.

#include administrator.js
connectAsAdministrator(process.env.LOCAL).rotateCertificates();
