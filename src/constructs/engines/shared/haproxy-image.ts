/** https://github.com/docker-library/haproxy */
export const HAPROXY_IMAGE = 'haproxy:3.2';
