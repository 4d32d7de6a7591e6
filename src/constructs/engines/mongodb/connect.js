// Sets `admin` to a connection.

const admin = connect(process.env.ADDRESS, 'root', process.env.PASSWORD).getSiblingDB('admin');
#include restore-state.js
